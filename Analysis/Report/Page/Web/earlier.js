// Converts the charts over time in the scenarios that a release before 0.12.0 left in the report.

/** @typedef {{ set: string, series?: Series, seconds: number, values: (number | null)[] }} EarlierCurve */

/**
 * @param {Scenario} scenario
 * @param {string} axis
 * @param {number[][]} periods
 * @param {EarlierCurve[]} curves
 * @param {number} first The time of each curve's first value; by default, the middle of its first interval.
 * @returns {TimeChart}
 */
const earlierChart = (scenario, axis, periods, curves, first = NaN) => {
  const lines = curves.flatMap(({ set, series, seconds, values }) => {
    /** @type {number[][][]} */
    const parts = [[]];
    values.forEach((value, i) => value === null ? parts.push([])
      : parts.at(-1)?.push([(Number.isNaN(first) ? seconds / 2 : first) + i * seconds, value]));
    const pen = { look: 'set', colour: series?.colour ?? Math.max(0, scenario.sets.indexOf(set)) };
    return parts.filter(points => points.length > 0)
      .map((points, i) => ({ name: set, pen, points, label: i === 0 ? labelRows(series?.name ?? set) : [] }));
  });
  const from = first || 0, until = Math.max(...curves.map(one => from + one.seconds * one.values.length), from + 1);
  return { name: '', axis, timeAxis: 'simulated time (s)', unit: axis.includes('(s)') ? ' s' : '', from, until, lines,
    spans: [], zone: null, callouts: [], strips: [], notes: [],
    bands: periods.map(([start, end]) => ({ from: start, until: end, label: 'disturbance' })) };
};

/** @type {(name: string, title: string, conditions: [string, TimeChart[]][], scenario: Scenario) => Tab[]} */
const earlierTabs = (name, title, conditions, scenario) => kinds.timecharts({ name, title,
  conditions: conditions.map(([condition, [chart, ...below]]) => ({ ...chart, name: condition, below })) }, scenario);

/**
 * @param {{ conditions: { name: string, from: number, until: number, faults: number[][],
 *   sets: { set: string, errors: (number | null)[], viewTimes: (number | null)[] }[] }[] }} panel
 * @param {Scenario} scenario
 */
kinds.overlay = ({ conditions }, scenario) => earlierTabs('Schedule', 'Schedule error and mean view time',
  conditions.map(({ name, from, until, faults, sets }) => [name, ['schedule error (s)', 'view time (s)']
    .map((axis, i) => earlierChart(scenario, axis, faults, sets.map(({ set, errors, viewTimes }) =>
      ({ set, seconds: (until - from) / (errors.length - 1), values: i === 0 ? errors : viewTimes })), from))]),
  scenario);

/**
 * @param {{ conditions: { name: string, steps: number[][], sets: (EarlierCurve & { lags: number[] })[] }[] }} panel
 * @param {Scenario} scenario
 */
kinds.lagchart = ({ conditions }, scenario) => earlierTabs('Sealing lag', 'Sealing lag over time',
  conditions.map(({ name, steps, sets }) => [name,
    [earlierChart(scenario, 'sealing lag (blocks)', steps, sets.map(one => ({ ...one, values: one.lags })))]]),
  scenario);

/**
 * @param {{ title: string, axis?: string, conditions: { name: string, steps: number[][],
 *   facets: { axis: string, curves: (EarlierCurve & { unfinished?: (number | null)[] })[] }[] }[] }} panel
 * @param {Scenario} scenario
 */
kinds.changechart = ({ title, axis: timeAxis, conditions }, scenario) => earlierTabs('Over time', title,
  conditions.map(({ name, steps, facets }) => [name, facets.flatMap(({ axis, curves }) => [
    earlierChart(scenario, axis, steps, curves),
    earlierChart(scenario, 'unfinished (%)', steps, curves.map(one => ({ ...one, values: one.unfinished ?? [] }))),
  ].filter((chart, i) => i === 0 || chart.lines.length > 0)
    .map(chart => ({ ...chart, timeAxis: timeAxis ?? chart.timeAxis })))]), scenario);
