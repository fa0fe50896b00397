// The sealing lag of each set under load steps, by simulated time.

/**
 * @typedef {{ set: string, seconds: number, lags: number[], losses: string }} LagCurve
 * @typedef {{ conditions: { name: string, steps: number[][], sets: LagCurve[] }[] }} LagChart
 */

/**
 * @param {LagChart} panel
 * @param {Scenario} scenario
 */
kinds.lagchart = (panel, scenario) => {
  const isCrowded = scenario.sets.length > 6;

  /** @param {HTMLElement} host */
  const draw = host => {
    const names = panel.conditions.map(one => one.name), chosen = Math.max(0, names.indexOf(scenario.state.lag));
    const { name, steps, sets: all } = panel.conditions[chosen];
    const sets = all.filter(one => !isCrowded || scenario.shown.includes(one.set));
    host.parentElement?.querySelector('h2')
      ?.after(selector('Condition', names, chosen, at => { scenario.state.lag = names[at]; }));
    const room = roomIn(host, ...isCrowded ? setToggles(scenario) : []);
    const height = isNarrow() ? 260 : Math.max(170, room.height);
    /** @type {TimeLine[]} */
    const lines = sets.map(({ set, seconds, lags, losses }) => ({
      name: set, pen: { look: 'set', colour: Math.max(0, scenario.sets.indexOf(set)) },
      label: [set, losses].filter(Boolean), points: lags.map((lag, i) => [(i + 0.5) * seconds, lag]),
    }));
    const until = Math.max(...all.map(one => one.seconds * one.lags.length), ...steps.map(([, end]) => end));
    host.append(fill(chartOf(room.width, height, `Sealing lag of each set over time, ${name}.`),
      { 'data-subject': name }, [timePane({
        name, axis: 'sealing lag (blocks)', timeAxis: 'simulated time (s)', unit: '', from: 0, until, lines,
        spans: [0, 1], zone: null, callouts: [], strips: [], notes: [],
        bands: steps.map(([from, end]) => ({ from, until: end, label: 'load step' })),
      }, room.width, height)]));
  };

  return [{ title: 'Sealing lag', heading: 'Sealing lag over time (run with the median peak)', draw,
    hint: 'Finalized minus sealed height. Transactions that wait for a collection are not part of it.' }];
};
