// The parts of the controller chart: scales, lines, marks, and view descriptions.

/**
 * @typedef {{ view: number, targetSeconds: number, minSeconds: number, maxSeconds: number,
 *   isEnabled: boolean }} Setting
 * @typedef {{ set: string, first: number, stride: number, values: (number | null)[][], timeouts: number[],
 *   tcs: number[],
 *   leaders: number[], stories: number[], isCut: boolean, gains: string, settings: Setting[],
 *   faults: { from: number, until: number, text: string }[], halt: { view: number, text: string } | null }} Trace
 * @typedef {{ seed: number, from: number, until: number, sets: Trace[] }} ControllerSeed
 * @typedef {{ seeds: ControllerSeed[], allSeeds: number, leaders: string[], stories: string[],
 *   scenario?: string, condition?: string | null }} Controller
 * @typedef {{ low: number, high: number, isLog: boolean }} Extent
 */

/** The rows of the chart: their share of its height, and their indices into `values`. */
const controllerRows = [
  { title: 'View time', share: 0.42, lines: [{ at: 0, name: '', style: '' }] },
  { title: 'Schedule error', remark: ', late is positive', share: 0.26, lines: [{ at: 1, name: '', style: '' }] },
  { title: 'Controller terms', share: 0.32,
    lines: [{ at: 2, name: 'P', style: 'set-2' }, { at: 3, name: 'I', style: 'set-3 thick' },
      { at: 4, name: 'D', style: 'set-4' }] },
];

/** @param {Trace} trace */
const lastViewOf = trace => trace.first + (trace.timeouts.length - 1) * trace.stride;

/**
 * The observed values between two views, in seconds.
 * @param {Trace} trace
 * @param {number} quantity
 * @param {number} from
 * @param {number} until
 */
const pointsIn = (trace, quantity, from, until) => {
  const start = Math.max(0, Math.ceil((from - trace.first) / trace.stride));
  const end = Math.max(0, Math.floor((until - trace.first) / trace.stride) + 1);
  return trace.values[quantity].slice(start, end).flatMap((value, i) =>
    value === null ? [] : [{ view: trace.first + (start + i) * trace.stride, value: value / 1000 }]);
};

/**
 * A line through every point. Dense data keeps only each pixel column's extremes.
 * @param {{ view: number, value: number }[]} points
 * @param {Scale} x
 * @param {(value: number) => number} y
 */
const lineThrough = (points, x, y) => {
  const isDense = points.length > 4 * (x.to - x.from);
  /** @type {[number, number][]} */
  const corners = [];
  for (const { view, value } of points) {
    const across = isDense ? Math.round(x.at(view)) : x.at(view), up = y(value), [low, high] = corners.slice(-2);
    if (isDense && high && low[0] === across) [low[1], high[1]] = [Math.min(low[1], up), Math.max(high[1], up)];
    else corners.push([across, up], ...isDense ? [/** @type {[number, number]} */ ([across, up])] : []);
  }
  return corners.map(([across, up], i) => `${i === 0 ? 'M' : 'L'}${across.toFixed(1)} ${up.toFixed(1)}`).join('');
};

/**
 * The scale of view times. Clips rare timeouts, which would flatten the other values.
 * @param {number[]} values
 * @param {Trace[]} traces
 * @returns {Extent}
 */
const viewTimeExtent = (values, traces) => {
  const sorted = Float64Array.from(values).sort(), usual = sorted[Math.floor(sorted.length * 0.9)] ?? 0;
  const limit = traces.flatMap(trace => trace.settings)
    .reduce((most, one) => Math.max(most, one.targetSeconds, one.isEnabled ? one.maxSeconds : 0), 0);
  const high = Math.max(limit, sorted.findLast(value => value <= Math.max(3 * limit, 1.5 * usual)) ?? 0);
  return { low: 0, high: 1.08 * high || 1, isLog: false };
};

/**
 * The scale of errors or terms. It is symmetric-logarithmic if a large excursion would flatten the rest.
 * @param {number[]} values
 * @returns {Extent}
 */
const signedExtent = values => {
  const sizes = Float64Array.from(values, Math.abs).sort(), largest = sizes.at(-1) ?? 0;
  return { low: values.reduce((a, b) => Math.min(a, b), -0.01), high: values.reduce((a, b) => Math.max(a, b), 0.01),
    isLog: largest > 5 && largest > 10 * sizes[sizes.length >> 1] };
};

/**
 * @param {Extent} extent
 * @param {number} top
 * @param {number} bottom
 */
const verticalOf = ({ low, high, isLog }, top, bottom) => {
  /** @param {number} value */
  const bent = value => isLog ? Math.asinh(4 * value) : value;
  const scale = scaleOf([bent(low), bent(high)], bottom, top, low < 0 ? 0.05 : 0);
  /** @param {number} value */
  const at = value => scale.at(bent(value));
  const powers = Array.from({ length: 12 }, (_, i) => 10 ** i).flatMap(power => [power, -power]);
  const all = isLog ? [0, ...powers.filter(one => one >= low && one <= high)]
    : ticks(low, high, Math.max(5, (bottom - top) / 19)).sort((a, b) => Math.abs(a) - Math.abs(b));
  /** @type {number[]} */
  const marks = [];
  for (const tick of all) if (marks.every(other => Math.abs(at(other) - at(tick)) >= 12)) marks.push(tick);
  return { at, marks, top, bottom, high };
};

/** @typedef {ReturnType<typeof verticalOf>} Vertical */

/**
 * The target view time and the limits, as steps.
 * @param {Trace} trace
 * @param {Scale} x
 * @param {Vertical} y
 */
const settingLines = ({ settings }, x, y) => {
  /** @param {(setting: Setting) => number[]} levels */
  const steps = levels => settings.flatMap((one, i) => levels(one).map(level =>
    `M${i === 0 ? x.from : x.at(one.view)} ${y.at(level)}H${x.at(settings[i + 1]?.view ?? Infinity)}`)).join('');
  return [shape('path', { class: 'limit', d: steps(one => one.isEnabled ? [one.minSeconds, one.maxSeconds] : []) }),
    shape('path', { class: 'target', d: steps(one => [one.targetSeconds]) })];
};

/**
 * A tick for each view that ended with a TC. A single node, often the leader, times out in many more.
 * @param {Trace} trace
 * @param {Scale} x
 * @param {number} bottom
 * @param {number} height
 */
const timeoutTicks = (trace, x, bottom, height) => shape('path', { class: 'timeout',
  d: [...new Set(trace.tcs.filter(view => view >= x.low && view <= x.high)
    .map(view => `M${x.at(view).toFixed(1)} ${bottom}v${-height}`))].join('') });

/**
 * The faults that overlap a scale, in pixels; those with identical ranges are merged.
 * @param {Trace} trace
 * @param {Scale} x
 */
const faultsIn = ({ faults }, x) => {
  /** @type {Map<string, { from: number, width: number, text: string, isAll: boolean }>} */
  const boxes = new Map();
  for (const { from, until, text } of faults.filter(one => one.until + 1 > x.low && one.from <= x.high)) {
    const box = { from: x.at(from), width: Math.max(2, x.at(until + 1) - x.at(from)) }, key = JSON.stringify(box);
    boxes.set(key, { ...box, text: [boxes.get(key)?.text, text].filter(Boolean).join('; '),
      isAll: from <= x.low && until >= x.high });
  }
  return [...boxes.values()].sort((a, b) => a.width - b.width);
};

/**
 * A strip of named faults and their shadow over the rows, and the halt.
 * @param {Trace} trace
 * @param {Scale} x
 * @param {number} strip The top of the strip.
 * @param {Vertical[]} rows
 */
const faultShapes = (trace, x, strip, rows) => {
  const faults = faultsIn(trace, x), { halt } = trace;
  /** @type {[number, number][]} */
  const taken = [];
  const labels = faults.flatMap(({ from, text }) => {
    const width = Math.min(widthOf(text, 12) + 6, x.to - x.from), left = Math.min(from, x.to - width);
    if (taken.some(([start, end]) => left < end && left + width > start)) return [];
    taken.push([left, left + width]);
    return [fitted({ x: left + 3, y: strip + 11.5, class: 'label small' }, text, width - 6, 12)];
  });
  /**
   * @param {number} from
   * @param {number} width
   * @param {string} name
   */
  const shadow = (from, width, name) =>
    rows.map(y => shape('rect', { x: from, y: y.top, width, height: y.bottom - y.top, class: name }));
  return [...faults.flatMap(({ from, width, text, isAll }) => [...isAll ? [] : shadow(from, width, 'fault wash'),
    shape('rect', { x: from, y: strip, width, height: 15, class: 'fault' }, shape('title', {}, text))]), ...labels,
  ...halt && halt.view <= x.high ? shadow(x.at(halt.view), x.to - x.at(halt.view), 'halt') : []];
};

/**
 * An overview strip of the whole run, highlighting the visible range.
 * @param {Trace} trace
 * @param {Scale} whole
 * @param {Scale} x
 * @param {number} top
 * @param {number} height
 */
const navigatorOf = (trace, whole, x, top, height) => {
  const points = pointsIn(trace, 0, whole.low, whole.high);
  const y = verticalOf(viewTimeExtent(points.map(point => point.value), [trace]), top, top + height);
  /**
   * @param {number} from
   * @param {number} width
   * @param {string} name
   */
  const box = (from, width, name) => shape('rect', { x: from, y: top, width, height, class: name });
  return [box(whole.from, whole.to - whole.from, 'back'),
    ...faultsIn(trace, whole).filter(one => !one.isAll).map(one => box(one.from, one.width, 'fault')),
    ...trace.halt ? [box(whole.at(trace.halt.view), whole.to - whole.at(trace.halt.view), 'halt')] : [],
    shape('path', { class: 'trace', opacity: 0.5, d: lineThrough(points, whole, y.at) }),
    timeoutTicks(trace, whole, top + height, 4),
    box(whole.at(x.low), Math.max(2, whole.at(x.high) - whole.at(x.low)), 'window')];
};

/**
 * Describes a view: its number, leader and outcome.
 * @param {Controller} panel
 * @param {Trace} trace
 * @param {number} i
 */
const viewStory = (panel, trace, i) => {
  const [time, error, ...terms] = trace.values.map(values => values[i] === null ? null : number(values[i] / 1000));
  const view = trace.first + i * trace.stride, count = trace.timeouts[i];
  return [`view ${view}, led by ${panel.leaders[trace.leaders[i]]}:`,
    time === null ? 'skipped or unfinished.' : `${time} s.`,
    error === null ? '' : `Error ${error} s${terms[0] === null ? ''
      : `; ${terms.map((term, k) => `${'PID'[k]} ${term} s`).join(', ')}`}.`,
    count > 0 ? `${count} node${count === 1 ? '' : 's'} timed out.` : '',
    trace.tcs.includes(view) ? 'Nodes left it by a TC.' : '', panel.stories[trace.stories[i]],
    ...trace.faults.filter(one => one.from <= view && view <= one.until).slice(0, 2).map(one => `Fault: ${one.text}.`),
  ].filter(Boolean).join(' ');
};

/**
 * The title of a row with its keys.
 * @param {number} row
 * @param {boolean} isLog
 * @param {boolean} hasTimeouts
 * @param {number} width
 */
const rowHead = (row, isLog, hasTimeouts, width) => {
  const { title, remark = '', lines } = controllerRows[row], text = `${title} (${isLog ? 's, symlog' : 's'})${remark}`;
  const keys = row === 0
    ? [styleKey('target', 'target'), styleKey('min/max duration', 'limit'),
      ...hasTimeouts ? [styleKey('timeout (TC)', 'timeout')] : []]
    : lines.filter(line => line.name).map(line => styleKey(line.name, `trace ${line.style}`));
  const place = isNarrow() ? '0 16' : `${widthOf(text) + 12} 0`;
  return shape('g', {}, fitted({ y: 13.5, class: 'label axis-label' }, text, width),
    fill(legendOf(keys, Infinity, 16).group, { transform: `translate(${place})` }, []));
};

const rowHeadHeight = () => isNarrow() ? 36 : 19;
