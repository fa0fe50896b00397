// A sweep to explore: a slider per parameter over the simulated values. Every point's result is in the data.

/**
 * @typedef {{ sets: string[], place: number[], overview: Overview | null }} SweepPoint
 * @typedef {{ factors: { label: string, stops: string[] }[], points: SweepPoint[], start: number }} Sliders
 */

/**
 * @param {Sliders} panel
 * @param {Scenario} scenario
 */
kinds.sliders = (panel, scenario) => {
  const start = panel.points[panel.start].place, baseline = scenario.sets[0];
  const controller = /** @type {Controller | undefined} */ (scenario.pictures.find(one => one.kind === 'controller'));
  // One axis for all points, so that a slider moves the curve and not the ticks.
  const spans = panel.points.flatMap(point => point.overview?.charts ?? []).flatMap(chart =>
    chart.kind !== 'distribution' ? []
      : /** @type {Panel & Distribution} */ (chart).curves.flatMap(one => one.seconds));

  /** The slider positions. State stores values, not indices, so that it survives data updates. */
  const placeNow = () => panel.factors.map(({ stops }, i) => stops.includes(scenario.state.sliders?.[i])
    ? stops.indexOf(scenario.state.sliders[i]) : start[i]);

  /**
   * @param {number} i
   * @param {string | null} error
   * @returns {Control}
   */
  const controlOf = (i, error = null) => {
    const { label, stops } = panel.factors[i], position = placeNow()[i], value = stops[position];
    return { id: `factor-${i}`, label, value, start: value, stops, position, choices: [], isSwitch: false,
      isDisabled: false, hint: panel.factors.length > 1 || stops.length > 12 ? null : stops.join(', '), error };
  };

  /**
   * Whether the set is the baseline, and its rank.
   * @param {SweepPoint | undefined} point
   * @returns {Content[]}
   */
  const standingOf = point => {
    if (!point?.overview) return ['These values were not simulated.'];
    if (!scenario.sets.includes(point.sets[0]) || point.sets.length > 1) return [];
    const place = scenario.places?.find(one => one.set === point.sets[0]);
    const words = [point.sets[0] === baseline ? 'baseline' : '', place?.text].filter(Boolean).join(', ');
    return [element('b', { class: toneOf(place?.tone ?? 0) }, words)];
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const stats = element('div', { class: 'numbers' }), charts = element('div', { class: 'charts' });
    const standing = element('p', { id: 'point', role: 'status' });
    // Do not redraw the sliders: that would end a drag.
    const showPoint = () => {
      const point = panel.points.find(one => one.place.join() === placeNow().join());
      standing.replaceChildren(...standingOf(point));
      stats.replaceChildren(...point?.overview ? [statsOf(point.overview)] : []);
      charts.replaceChildren();
      if (!point?.overview) return;
      const tabs = point.overview.charts.map(chart => kinds[chart.kind]({ spans, ...chart }, scenario)[0]);
      charts.classList.toggle('uneven', Boolean(controller));
      drawCards(charts, [...tabs,
        ...controller ? [controllerTab(controller, scenario, [...new Set([baseline, point.sets[0]])])] : []]);
    };
    const controls = panel.factors.map(({ stops }, i) => {
      const { box, update } = buildControl(controlOf(i), value => {
        const isKnown = stops.includes(value.trim());
        if (isKnown) (scenario.state.sliders ??= [])[i] = value.trim();
        update(controlOf(i, isKnown ? null : `Simulated values: ${stops.join(', ')}`));
        tell('', '');
        showPoint();
      });
      update(controlOf(i));
      return box;
    });
    host.append(element('div', { class: 'explore' },
      element('div', { class: 'sliders card' }, ...controls, standing), stats), charts);
    showPoint();
  };

  return [{ title: 'Explore', hint: 'Each position of the sliders was simulated; nothing is interpolated.',
    isBare: true, draw }];
};
