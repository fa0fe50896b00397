// Directly labelled lines over simulated time.

/**
 * @typedef {{ look: string, colour: number | null }} Pen
 * @typedef {{ name: string, pen: Pen, points: number[][], label: string[] }} TimeLine
 * @typedef {{ at: number, value: number, rows: string[], pen: Pen, isMarked: boolean }} Callout
 * @typedef {{ from: number, until: number, label: string }} TimeBand
 * @typedef {{ low: number | null, high: number | null, inside: string, above: string }} ValueZone
 * @typedef {{ name: string, axis: string, timeAxis: string, unit: string, from: number, until: number,
 *   lines: TimeLine[], spans: number[], zone: ValueZone | null, bands: TimeBand[], callouts: Callout[],
 *   strips: { label: string, bands: TimeBand[], isOfStalls: boolean }[], notes: string[],
 *   ceiling?: number | null, below?: TimeChart[] }} TimeChart As in C#.
 */

const bandHeight = 17, tickHeight = 18;

/** @param {Pen} pen */
const penClass = ({ look, colour }) => colour === null ? `pen-${look}` : colourClass(colour);

/** The top and the bottom of a zone, in pixels. @type {(zone: ValueZone, y: Scale) => number[]} */
const edgesOf = ({ low, high }, y) => [y.at(high ?? Infinity), y.at(low ?? -Infinity)];

/** A chart's zone and its bands. @type {(chart: TimeChart, x: Scale, y: Scale) => SVGElement[]} */
const shadesOf = ({ zone, bands }, x, y) => {
  const periods = bands.flatMap(({ from, until }) => [shape('rect',
    { x: x.at(from), y: y.to, width: x.at(until) - x.at(from), height: y.from - y.to, class: 'fault wash' }),
  // An instant has no width.
  shape('path', { d: `M${x.at(from)} ${y.to}V${y.from}`, class: 'onset' })]);
  if (!zone) return periods;
  const [top, bottom] = edgesOf(zone, y);
  return [...periods, shape('rect', { x: x.from, y: top, width: x.to - x.from, height: bottom - top, class: 'zone' })];
};

/** @type {(chart: TimeChart, y: Scale, labels: ReturnType<typeof labeller>) => SVGElement[]} */
const zoneTextsOf = ({ zone }, y, labels) => {
  if (!zone) return [];
  const [top, bottom] = edgesOf(zone, y);
  return [...bottom - top > textLine ? labels.inRow(zone.inside, top + 1) : [],
    ...top - y.to > textLine ? labels.inRow(zone.above, top - textLine - 1) : []];
};

/** @type {(chart: TimeChart, x: Scale, top: number) => SVGElement[]} */
const stripsOf = ({ strips }, x, top) => strips.flatMap(({ label, bands, isOfStalls }, i) => {
  const y = top + i * bandHeight;
  return [shape('text', { x: x.from - 6, y: y + 12, 'text-anchor': 'end', class: 'small' }, label),
    ...bands.flatMap(band => {
      const [left, right] = [x.at(band.from), x.at(band.until)], width = Math.max(2, right - left - 1);
      const story = `${label}: ${tickText(Math.round(band.from))} to ${tickText(Math.round(band.until))} s`;
      return [shape('rect', { x: left, y: y + 1, width, height: bandHeight - 3,
        class: isOfStalls ? 'stall' : 'period' },
        shape('title', {}, story)),
      ...band.label && widthOf(band.label, 12) + 4 < width
        ? [shape('text', { x: left + width / 2, y: y + 12, 'text-anchor': 'middle', class: 'label small' }, band.label)]
        : []];
    })];
});

/**
 * Draws a chart from the origin of its group.
 * @param {TimeChart} whole
 * @param {Zoom} zoom
 * @param {number} width
 * @param {number} height
 * @param {boolean} hasAxisLabel A pane beside another shares that one's label.
 */
const timePane = (whole, zoom, width, height, hasAxisLabel = true) => {
  const chart = zoomed(whole, zoom.range);
  const left = Math.max(hasAxisLabel ? 54 : 34, ...chart.strips.map(strip => widthOf(strip.label, 12) + 8));
  const foot = height - (chart.timeAxis ? axisHeight : tickHeight);
  const bottom = foot - bandHeight * chart.strips.length - (chart.strips.length > 0 ? 4 : 0);
  const x = scaleOf([chart.from, chart.until], left, width - 8, 0);
  const cut = (/** @type {number} */ value) => Math.min(value, chart.ceiling ?? value);
  const values = chart.lines.flatMap(line => line.points.map(([, value]) => cut(value)));
  const y = scaleOf([...chart.spans, ...values], bottom, 8);
  /** @type {(at: number, value: number) => Pixel} */
  const pixel = (at, value) => [Number(x.at(at).toFixed(1)), Number(y.at(cut(value)).toFixed(1))];
  const corners = chart.lines.map(line => line.points.map(([at, value]) => pixel(at, value)));
  const labels = labeller(x, y, corners, chart.callouts.map(one => pixel(one.at, one.value)));
  const vertical = yAxis(y, x.from, x.to, chart.axis);
  if (!hasAxisLabel) vertical.querySelector('.axis-label')?.remove();

  const lineOf = (/** @type {TimeLine} */ { name, pen }, /** @type {number} */ i) =>
    shape('g', { class: penClass(pen), 'data-line': name },
      shape('path', { class: 'curve', d: `M${corners[i].map(point => point.join(' ')).join('L')}` }));
  const marks = chart.callouts.filter(one => one.isMarked).map(({ at, value, pen }) =>
    shape('g', { class: `marked ${penClass(pen)}` }, marker(pen.colour ?? 2, ...pixel(at, value), false, 5.5)));
  const bands = chart.bands
    .filter((band, i) => band.label && chart.bands.findIndex(one => one.label === band.label) === i);
  const readings = chart.lines.filter(line => line.name).map(({ name, pen, points }) =>
    ({ name, style: penClass(pen), valueAt: interpolated(points) }));
  return shape('g', { class: 'pane' },
    xAxis(x, y.to, foot, chart.timeAxis, width), vertical, ...shadesOf(chart, x, y),
    ...stripsOf(chart, x, bottom + 4), ...chart.lines.map(lineOf), ...zoneTextsOf(chart, y, labels), ...marks,
    ...chart.callouts.filter(one => one.rows.length > 0)
      .map(({ rows, at, value, pen }) => labels.atPoint(rows, pixel(at, value), penClass(pen))),
    ...labels.onLines(chart.lines.map(line => ({ rows: line.label, style: penClass(line.pen) }))),
    ...bands.map(band => labels.atPoint([band.label], [x.at((band.from + band.until) / 2), y.to + 4], 'of-band')),
    ...readoutOver(x, y, chart.axis, readings, zoom.choose,
      value => chart.unit ? number(value) + chart.unit : tickText(Math.round(value))));
};

/** The least height at which a chart's labels have room. @type {(chart: TimeChart, width: number) => number} */
const leastHeightOf = ({ callouts, lines, strips }, width) => {
  const rows = [...callouts.flatMap(one => one.rows), ...lines.flatMap(line => line.label)];
  const area = rows.reduce((sum, text) => sum + textLine * (widthOf(text, 13, true) + 20), 0);
  // Labels that take over half of the plot would hide its lines.
  return axisHeight + bandHeight * strips.length + Math.max(110, 2.2 * area / (width - 60));
};

/**
 * @param {{ name: string, title: string, conditions: TimeChart[] }} panel
 * @param {Scenario} scenario
 */
kinds.timecharts = (panel, scenario) => {
  /** @param {HTMLElement} host */
  const draw = host => {
    const names = panel.conditions.map(one => one.name);
    const chosen = Math.max(0, names.indexOf(scenario.state[panel.name])), shown = panel.conditions[chosen];
    host.parentElement?.querySelector('h2')
      ?.after(selector('Condition', names, chosen, at => { scenario.state[panel.name] = names[at]; }));
    const zoom = zoomOf(host, scenario, `${panel.name} ${shown.name}`.trim());
    const room = roomIn(host), notes = chartNotes([shown.notes.join(' ')].filter(Boolean));
    host.append(...notes);
    const charts = [shown, ...shown.below ?? []], free = room.height - (notes[0]?.offsetHeight ?? 0) - 4;
    let top = 0;
    // The first pane names the bands, and the last the time axis.
    const panes = charts.map((chart, i) => {
      const height = Math.max(leastHeightOf(chart, room.width), (free - top) / (charts.length - i));
      const pane = timePane({ ...chart, timeAxis: i === charts.length - 1 ? chart.timeAxis : '',
        bands: chart.bands.map(band => i === 0 ? band : { ...band, label: '' }) }, zoom, room.width, height);
      top += height;
      return fill(pane, { transform: `translate(0 ${top - height})` }, []);
    });
    host.prepend(fill(chartOf(room.width, top, panel.title), { 'data-subject': shown.name }, panes));
  };
  return [{ title: panel.name, heading: panel.title, hint: 'Point at the chart for its values; drag to zoom.', draw }];
};

/**
 * The nodes of a single upgrade at its key moment, above the chain's progress.
 * @param {{ progress: TimeChart }} panel
 * @param {Scenario} scenario
 */
kinds.runpicture = ({ progress }, scenario) => {
  const [run] = runsOf(scenario), chapter = run?.played?.chapters[run.played.opens];
  /** @param {HTMLElement} host */
  const draw = host => {
    const room = roomIn(host), least = leastHeightOf(progress, room.width);
    if (chapter) drawMoment(host, run, chapter.at, { most: 28, least: 5, height: 0.8 * (room.height - least) - 40 });
    const height = Math.max(least, room.height - host.clientHeight);
    host.append(fill(chartOf(room.width, height, 'Block heights over time'), {},
      [timePane(progress, zoomOf(host, scenario, 'run'), room.width, height)]));
  };
  // A chapter's own time is when its event began, which the picture may show only later.
  const heading = chapter ? `The nodes at ${tickText(Math.round(chapter.at))} s, and the chain` : 'The chain';
  return [{ title: 'Run', heading, hint: 'Point at the chart for its values; drag to zoom.', draw }];
};

/**
 * Draws the nodes of a run at one time, with their legend.
 * @param {HTMLElement} host
 * @param {Run} run
 * @param {number} at
 * @param {typeof stageSizes.usual} sizes
 */
const drawMoment = (host, run, at, sizes) => {
  const nodes = element('div', { class: 'nodes', inert: '' }), still = { ...run, played: undefined };
  const now = run.all.map(node => ({ ...node, states: [stateAt(node, at)] }));
  host.append(nodes, stageLegend([{ ...still, all: now }], host.clientWidth));
  drawStage(nodes, still, () => {}, sizes)(at, [], undefined);
};
