// Expected downtime with a slider per condition probability: the weighted sum of each arm's means.

/**
 * @typedef {{ label: string, seconds: number[], isCensored: boolean, symptoms?: string }} WeightedArm
 * @typedef {{ chances: { condition: string, chance: number }[], arms: WeightedArm[], breakEvens: string[],
 *   contests: { point: string, isInFlowGo: boolean, arms: number[] }[] }} ChanceSliders
 */

/**
 * @param {ChanceSliders} panel
 * @param {Scenario} scenario
 */
kinds.chancesliders = ({ chances, arms, contests, breakEvens }, scenario) => {
  const written = chances.slice(1).map(one => Number((100 * one.chance).toFixed(4)));
  const usual = [0, 0.1, 0.2, 0.5, 1, 2, 3, 4, ...Array.from({ length: 20 }, (_, i) => 5 * (i + 1))];

  /** The percentage of each condition. @returns {number[]} */
  const percents = () => scenario.state.chances?.length === written.length ? scenario.state.chances : written;

  /** The remaining percentage, for the base case. */
  const rest = () => Number(percents().reduce((left, one) => left - one, 100).toFixed(4));

  /** @param {WeightedArm} arm */
  const minutesOf = arm => [rest(), ...percents()].reduce((sum, one, i) => sum + one * arm.seconds[i], 0) / 6000;

  /** @param {WeightedArm} arm */
  const textOf = arm => `${arm.isCensored ? '≥ ' : ''}${minutesOf(arm).toFixed(minutesOf(arm) < 9.95 ? 1 : 0)} min`;

  /**
   * @param {number} i
   * @param {string | null} error
   * @returns {Control}
   */
  const controlOf = (i, error = null) => {
    const stops = [...new Set([...usual, written[i]])].sort((a, b) => a - b), now = percents()[i];
    return { id: `chance-${i}`, label: `Chance of ${chances[i + 1].condition}`, value: `${now}%`,
      start: `${written[i]}%`, stops: stops.map(one => `${one}%`), position: stops.findIndex(one => one >= now),
      choices: [], isSwitch: false, isDisabled: false, hint: null, error };
  };

  /** @returns {Panel & Intervals} */
  const chart = () => ({
    kind: 'intervals', title: 'Expected downtime per upgrade at these chances (means)',
    facets: [{ title: '', axis: 'expected downtime (min)', isDifference: false, band: null,
      // A fixed axis, so that a slider moves the marks and not the ticks.
      extent: [0, Math.max(...arms.flatMap(arm => arm.seconds)) / 60],
      rows: arms.map((arm, i) => ({ label: arm.label, text: textOf(arm), badge: '', tone: 0,
        marks: [{ colour: i, value: minutesOf(arm), story: `${arm.label}: ${textOf(arm)} per upgrade.`, low: null,
          high: null, isCensored: arm.isCensored, harm: arm.symptoms, runs: [], set: null }] })) }],
  });

  const leaders = () => contests.map(({ point, isInFlowGo, arms: among }) => {
    const best = among.map(i => arms[i]).reduce((least, arm) => minutesOf(arm) < minutesOf(least) ? arm : least);
    return element('p', {}, `Lowest mean${isInFlowGo ? ' on today\'s flow-go' : ''}${point && ` at ${point}`}: `,
      element('b', {}, best.label), `, ${textOf(best)}. `, element('b', { class: 'bad' }, best.symptoms ?? ''));
  });

  /** @param {HTMLElement} host */
  const draw = host => {
    const base = element('p', { class: 'hint' }), charts = element('div', { class: 'charts' });
    const standing = element('div', { id: 'leaders', role: 'status' });
    // Do not redraw the sliders: that would end a drag.
    const showChances = () => {
      write(base, `The base case has the other ${rest()}%.`);
      standing.replaceChildren(...leaders());
      charts.replaceChildren();
      drawCards(charts, kinds.intervals(chart(), scenario));
    };
    const controls = written.map((_, i) => {
      const { box, update } = buildControl(controlOf(i), value => {
        const most = Number((rest() + percents()[i]).toFixed(4));
        const typed = /^\s*(\d+(?:\.\d+)?)\s*%?\s*$/.exec(value)?.[1];
        if (typed) scenario.state.chances = percents().map((one, k) => k === i ? Math.min(Number(typed), most) : one);
        update(controlOf(i, typed && Number(typed) <= most ? null : `Allowed: 0% to ${most}%`));
        showChances();
      });
      update(controlOf(i));
      return box;
    });
    host.append(element('div', { class: 'explore' }, element('div', { class: 'sliders card' }, ...controls, base),
      element('div', { class: 'leaders card' }, standing, element('p', { class: 'hint' }, breakEvens.join(' ')))),
    charts);
    showChances();
  };

  return [{ title: 'Chances', isBare: true, draw,
    hint: 'Means only. For intervals and verdicts, change the chance in the file and run it; the runs are cached.' }];
};
