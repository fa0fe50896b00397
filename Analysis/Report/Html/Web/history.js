// The history of regression checks: each primary metric, and the pooled new seeds.

/**
 * @typedef {{ set: number, value: number, range: number[] | null, isCensored: boolean, hasFinding: boolean,
 *   story: string }} HistoryMark
 * @typedef {{ date: string, change: string | null, marks: HistoryMark[] }} HistoryNight
 * @typedef {{ title: string, axis: string, centre: string, sets: string[], nights: HistoryNight[] }} MetricHistory
 */

/**
 * @param {{ charts: MetricHistory[] }} panel
 * @param {Scenario} scenario
 */
kinds.history = ({ charts }, scenario) => {
  const { state } = scenario, left = 58;

  /** @param {number} x @param {number} y */
  const cross = (x, y) => shape('path', { class: 'wrong', d: `M${x - 3} ${y - 3}l6 6m0 -6l-6 6` });

  /** @param {MetricHistory} shown @returns {Key[]} */
  const keysOf = ({ centre, sets, nights }) => {
    const marks = nights.flatMap(night => night.marks);
    const colour = sets.length > 1 ? -1 : styleOf(scenario, sets[0], sets);
    /** @type {[boolean, string, Key['symbol']][]} */
    const keys = [
      [marks.some(mark => mark.range), `new seeds: ${centre}, range`, (x, y) => shape('g', {},
        shape('path', { class: 'whisker light', d: `M${x} ${y - 9}v18` }), marker(colour, x, y, false, 4))],
      [marks.some(mark => !mark.range), `file's seeds: ${centre}`,
        (x, y) => shape('path', { class: 'curve', d: `M${x - 7} ${y}h14` })],
      [marks.some(mark => mark.isCensored), 'censored', (x, y) => marker(colour, x, y, true, 4)],
      [marks.some(mark => mark.hasFinding), 'halt, divergence or miss', cross],
    ];
    return [...(sets.length > 1 ? sets : []).map(name =>
      seriesKey(scenario, { name, colour: styleOf(scenario, name, sets) }, 0)),
    ...keys.filter(([isUsed]) => isUsed).map(([, text, symbol]) => /** @type {Key} */ ({ text,
      symbol: (x, y) => shape('g', { class: colourClass(colour) }, symbol(x, y)) }))];
  };

  /**
   * The values that the axis must include. Rare outliers are omitted, as they would flatten the rest.
   * @param {HistoryMark[]} marks
   */
  const usualOf = marks => {
    const ranges = marks.flatMap(mark => mark.range ? [mark.range] : []), middle = Math.floor(ranges.length / 2);
    const usual = [...marks.map(mark => mark.value), ...ranges.length === 0 ? []
      : [ranges.map(([low]) => low).sort((a, b) => b - a)[middle],
        ranges.map(([, high]) => high).sort((a, b) => a - b)[middle]]];
    const [least, most] = [Math.min(...usual), Math.max(...usual)], room = 3 * (most - least) || Infinity;
    return [...usual, ...ranges.flat().filter(end => end >= least - room && end <= most + room)];
  };

  /**
   * A range whisker; ends beyond the axis are labelled with their value.
   * @param {number[]} range
   * @param {number} x
   * @param {Scale} y
   */
  const whiskerOf = (range, x, y) => [
    shape('path', { class: 'whisker light', d: `M${x} ${y.at(range[0])}V${y.at(range[1])}` }),
    ...range.map(end => end >= y.low && end <= y.high
      ? shape('path', { class: 'whisker light', d: `M${x - 3} ${y.at(end)}h6` })
      : shape('text', { x, y: y.at(end) + (end > y.high ? 12 : -3), class: 'small halo', 'text-anchor': 'middle' },
        `${end > y.high ? '↑' : '↓'}${number(end)}`))];

  /** @param {HTMLElement} host */
  const draw = host => {
    const chosen = Math.min(state.history ?? 0, charts.length - 1), shown = charts[chosen], { sets, nights } = shown;
    const choice = selector('Scenario and metric', charts.map(one => one.title), chosen, at => { state.history = at; });
    const { width, height } = roomIn(host, choice), legend = legendOf(keysOf(shown), width);
    const top = legend.height + 28, bottom = Math.max(top + 60, height - 26), step = (width - left) / nights.length;
    const y = scaleOf(usualOf(nights.flatMap(night => night.marks)), bottom, top, 0.1);
    const aside = Math.min(12, step * 0.8 / sets.length), chart = chartOf(width, bottom + 25, shown.title);
    const every = Math.ceil((widthOf(nights[0].date, 13) + 16) / step);
    const half = widthOf(nights[0].date, 13) / 2, axis = yAxis(y, left, width, shown.axis);
    chart.dataset.subject = shown.title;
    axis.append(...nights.flatMap((night, i) => (nights.length - 1 - i) % every > 0 ? [] : [shape('text',
      { x: Math.min(width - half, left + (i + 0.5) * step), y: bottom + 20, 'text-anchor': 'middle' }, night.date)]));
    chart.append(legend.group, axis);
    const changes = nights.flatMap(({ change }, i) => change ? [{ change, x: left + i * step }] : []);
    changes.forEach(({ change, x }, i) => {
      const after = (changes[i + 1]?.x ?? width) - x - 8, isBefore = changes.length === 1 && after < x - left;
      const room = isBefore ? x - left : after, text = `${change} changed`;
      chart.append(shape('path', { class: 'change', d: `M${x} ${top - 26}V${bottom}` }),
        fitted({ x: x + (isBefore ? -4 : 4), y: top - 16, 'text-anchor': isBefore ? 'end' : 'start' },
          widthOf(text, 13) <= room ? text : `new ${change}`, room, 13));
    });
    sets.forEach((name, set) => {
      const points = nights.flatMap((night, i) => night.marks.filter(mark => mark.set === set).map(mark =>
        ({ mark, i, x: left + (i + 0.5) * step + (set - (sets.length - 1) / 2) * aside })));
      const own = points.filter(({ mark }) => !mark.range);
      const index = styleOf(scenario, name, sets), colour = colourClass(index);
      chart.append(shape('g', { class: colour }, shape('path', { class: 'curve', d: own.map(({ mark, i }, k) =>
        (own[k - 1]?.i === i - 1 && own[k - 1].mark.value === mark.value ? ''
          : `M${left + i * step} ${y.at(mark.value)}`) + `H${left + (i + 1) * step}`).join('') })));
      nights.forEach((night, i) => {
        const here = points.filter(point => point.i === i), r = Math.max(2, Math.min(4.5, step / 3));
        if (here.length === 0) return;
        const story = `${night.date}, set ${name}: ${here.map(({ mark }) => mark.story).join('; ')}.`;
        chart.append(pressable(colour, story, () => tell(story, ''),
          shape('rect', { x: here[0].x - aside / 2, y: top, width: aside, height: bottom - top, class: 'field' }),
          ...here.flatMap(({ mark, x }) => [
            ...mark.range ? whiskerOf(mark.range, x, y) : [],
            ...mark.range || mark.isCensored ? [marker(index, x, y.at(mark.value), mark.isCensored, r)] : [],
            ...mark.hasFinding ? [cross(x, top - 6)] : []])));
      });
    });
    host.append(chart);
  };

  return [{ title: 'History', heading: charts.length > 1 ? 'Metrics by night' : `${charts[0].title}, by night`, draw,
    hint: 'Click a night for its values.' }];
};

/**
 * @param {{ seeds: string, findings: { text: string, command: string }[],
 *   pools: { heading: string, rates: string[] }[], notes: string[] }} panel
 */
kinds.seedpools = ({ seeds, findings, pools, notes }) => [{
  title: 'New seeds', hint: findings.length > 0 ? 'Click a command to copy it.' : '',
  draw: host => host.append(element('div', { class: 'prose' },
    ...notes.map(note => element('p', { class: 'bad' }, note)),
    ...seeds ? [element('h3', {}, findings.length > 0 ? seeds : `${seeds}: no findings`)] : [],
    element('ul', {}, ...findings.map(({ text, command }) => element('li', {}, text, button(() => {
      tell(text, command);
      byId('copy').click();
    }, { class: 'cell' }, commandCode(command))))),
    ...pools.flatMap(({ heading, rates }) => [element('h3', {}, ...unbroken(heading)),
      element('ul', {}, ...rates.map(rate => element('li', {}, rate)))]))),
}];
