// Zooms the time axis that the panes of a card share.

/** @typedef {{ range: number[] | undefined, choose: (from: number, until: number) => void }} Zoom In seconds. */

/**
 * The zoom of a card. Adds the button that resets it.
 * @param {HTMLElement} plot
 * @param {Scenario} scenario
 * @param {string} name Tells the scenario's charts apart.
 * @returns {Zoom}
 */
const zoomOf = (plot, scenario, name) => {
  const { state } = scenario, key = `zoom ${name}`;
  /** @param {number[]} [range] */
  const show = range => {
    state[key] = range;
    redraw();
  };
  const inTenths = (/** @type {number} */ seconds) => Number(seconds.toFixed(1));
  // The button always exists, as the focus is restored by its index.
  plot.parentElement?.querySelector('h2')
    ?.after(button(() => show(), state[key] ? {} : { hidden: '' }, 'Reset zoom'));
  return { range: state[key], choose: (from, until) => show([from, Math.max(until, from + 1)].map(inTenths)) };
};

/**
 * The part of a chart within a range; all of it if it has none there.
 * @param {TimeChart} chart
 * @param {Zoom['range']} range
 * @returns {TimeChart}
 */
const zoomed = (chart, [start, end] = [Infinity, Infinity]) => {
  const from = Math.max(start, chart.from), until = Math.min(end, chart.until);
  if (!(from < until)) return chart;
  /** @param {TimeBand[]} bands */
  const cut = bands => bands.filter(band => band.until >= from && band.from <= until);
  const lines = chart.lines.map(line => {
    const [first, last] = [from, until].map(at => [[at, interpolated(line.points)(at) ?? NaN]]);
    const points = [...first, ...line.points.filter(([at]) => at > from && at < until), ...last];
    return { ...line, points: points.filter(([, value]) => !Number.isNaN(value)) };
  }).filter(line => line.points.length > 0);
  const isShown = (/** @type {Callout} */ { at }) => at >= from && at <= until;
  // A line whose name was in a callout outside the range needs a label instead.
  const unnamed = chart.callouts.filter(callout => !isShown(callout)).map(callout => callout.rows[0]);
  return { ...chart, from, until, bands: cut(chart.bands), callouts: chart.callouts.filter(isShown),
    lines: lines.map(line =>
      line.label.length === 0 && unnamed.includes(line.name) ? { ...line, label: [line.name] } : line),
    strips: chart.strips.map(strip => ({ ...strip, bands: cut(strip.bands) })) };
};
