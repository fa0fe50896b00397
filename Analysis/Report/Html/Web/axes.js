// Shared chart code: sizes, ticks, axes, markers and legends.

/** @typedef {{ name: string, colour: number }} Series */

/** @param {number} value */
const number = value => {
  const size = Math.abs(value);
  return value.toFixed(size < 10 ? 2 : size < 100 ? 1 : 0).replace('-', '−');
};

/**
 * Round tick values between two values.
 * @param {number} low
 * @param {number} high
 * @param {number} about The approximate maximum count.
 */
const ticks = (low, high, about) => {
  const step = (high - low) / Math.max(1, about), power = 10 ** Math.floor(Math.log10(step));
  if (!(step > 0 && Number.isFinite(step))) return [low];
  const round = ([1, 2, 5].find(one => one * power >= step) ?? 10) * power, first = Math.ceil(low / round - 1e-9);
  const count = Math.floor(high / round + 1e-9) - first + 1;
  return Array.from({ length: count }, (_, i) => Number(((first + i) * round).toPrecision(12)));
};

/** @param {number} value */
const tickText = value => value.toLocaleString('en', { maximumFractionDigits: 10 }).replace('-', '−');

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));

/** The width of a text in pixels. @param {string} text */
const widthOf = (text, size = 14, isBold = false) => {
  ruler.font = `${isBold ? 700 : 400} ${size}px ${getComputedStyle(document.documentElement).fontFamily}`;
  return Math.ceil(ruler.measureText(text).width);
};

/**
 * Breaks a text after spaces, hyphens and plus signs. The lines add up to the text.
 * @param {string} text
 * @param {number} width
 */
const linesOf = (text, width, size = 14, isBold = false) => {
  const [first, ...words] = text.split(/(?<= |[a-z][-+])/), lines = [first];
  for (const word of words) {
    if (widthOf((lines.at(-1) + word).trimEnd(), size, isBold) > width) lines.push(word);
    else lines[lines.length - 1] += word;
  }
  return lines;
};

/** The height of a line of text in a chart. */
const textLine = 17;

/**
 * A text of several lines.
 * @param {Attributes} attributes
 * @param {string[]} lines
 * @param {number} rise How far the first line is above `y`.
 */
const textBlock = (attributes, lines, rise = 0, step = textLine) => lines.length === 1
  ? shape('text', attributes, lines[0])
  : shape('text', { ...attributes, class: `${attributes.class ?? ''} lines` },
    ...lines.map((line, i) => shape('tspan', { x: attributes.x ?? 0, dy: i === 0 ? -rise : step }, line)));

/**
 * A label in the room of one line. If it is too wide, it is set in small type, and wraps.
 * @param {Attributes} attributes
 * @param {string} text
 * @param {number} width
 */
const fitted = (attributes, text, width, size = 14, isBold = false) => {
  if (widthOf(text, size, isBold) <= width) return shape('text', attributes, text);
  const small = 11, lines = linesOf(text, width, small, isBold);
  const made = textBlock(attributes, lines, 4 * (lines.length - 1), small);
  made.style.fontSize = `${small}px`;
  return made;
};

/** Whether cards are stacked, as on a phone. */
const isNarrow = () => !isOnPaper() && matchMedia('screen and (max-width: 760px)').matches;

/**
 * Clears a card, puts the controls on top, and returns the space left for the chart.
 * @param {HTMLElement} host
 * @param {Content[]} controls
 */
const roomIn = (host, ...controls) => {
  host.replaceChildren();
  const [width, height] = [host.clientWidth || 760, host.clientHeight || 420];
  if (controls.every(one => one instanceof HTMLElement && one.hidden)) return { width, height: height - 1 };
  const bar = element('div', { class: 'keys' }, ...controls);
  host.append(bar);
  return { width, height: Math.max(180, height - bar.offsetHeight - 1) };
};

/**
 * @param {number} width
 * @param {number} height
 * @param {string} label
 */
const chartOf = (width, height, label) =>
  shape('svg', { class: 'chart', width, height, viewBox: `0 0 ${width} ${height}`, role: 'group',
    'aria-label': label });

/**
 * A linear scale over some values, with padding.
 * @param {number[]} values
 * @param {number} from The low end's pixel.
 * @param {number} to The high end's pixel.
 */
const scaleOf = (values, from, to, room = 0.06) => {
  const least = values.reduce((a, b) => Math.min(a, b), values[0] ?? 0);
  const most = values.reduce((a, b) => Math.max(a, b), values[0] ?? 0);
  const gap = most > least ? (most - least) * room : Math.abs(most) * 0.1 || 1;
  const low = least >= 0 && most > 0 ? Math.max(0, least - gap) : least - gap, high = most + gap;
  /** @param {number} value */
  const at = value => from + (to - from) * (Math.max(low, Math.min(high, value)) - low) / (high - low);
  return { low, high, from, to, at };
};

/** @typedef {ReturnType<typeof scaleOf> & { ticks?: number[] }} Scale */

/** The same for positive values of different magnitudes. @type {(...all: Parameters<typeof scaleOf>) => Scale} */
const logScaleOf = (values, from, to, room) => {
  const powers = scaleOf(values.map(Math.log10), from, to, room), { low, high } = powers;
  const decades = ticks(Math.floor(low), high, 8).filter(Number.isInteger);
  const round = decades.flatMap(power => (high - low < 2 ? [1, 2, 5] : high - low < 3 ? [1, 3] : [1])
    .map(factor => factor * 10 ** power)).filter(tick => tick >= 10 ** low && tick <= 10 ** high);
  return { ...powers, at: value => powers.at(Math.log10(Math.max(0, value))),
    ticks: round.length > 1 ? round : ticks(10 ** low, 10 ** high, 5) };
};

/** Shades what meets the limits. @type {(x: Scale, y: Scale, ...bands: (Band | null)[]) => SVGElement[]} */
const allowedArea = (x, y, across, up) => !across && !up ? [] : [shape('path', { class: 'zone allowed',
  d: `M${x.at(across?.low ?? -Infinity)} ${y.at(up?.low ?? -Infinity)}H${x.at(across?.high ?? Infinity)}`
    + `V${y.at(up?.high ?? Infinity)}H${x.at(across?.low ?? -Infinity)}z` })];

/** The height of a horizontal axis with its label. */
const axisHeight = 40;

/**
 * Grid lines, ticks and the label of a horizontal axis.
 * @param {Scale} x
 * @param {number} top
 * @param {number} bottom
 * @param {string} label
 * @param {number} width The chart's width, which bounds the label.
 */
const xAxis = (x, top, bottom, label, width) => {
  /** The nearest centre that keeps a text in the chart. @type {(at: number, text: string) => number} */
  const inside = (at, text) => {
    const half = Math.min(widthOf(text, 13), width) / 2;
    return Math.max(half, Math.min(width - half, at));
  };
  const middle = inside((x.from + x.to) / 2, label);
  const roomy = x.ticks ?? ticks(x.low, x.high, Math.max(3, (x.to - x.from) / 55));
  // One tick gives no scale.
  return shape('g', { class: 'axis' }, ...(roomy.length > 1 ? roomy : ticks(x.low, x.high, 5)).flatMap(tick => [
    shape('path', { d: `M${x.at(tick)} ${top}V${bottom}`, class: 'grid' }),
    shape('text', { x: inside(x.at(tick), tickText(tick)), y: bottom + 14, 'text-anchor': 'middle' },
      tickText(tick))]),
  ...label === '' ? []
    : [fitted({ x: middle, y: bottom + 30, 'text-anchor': 'middle', class: 'axis-label' }, label, width, 13)]);
};

/**
 * The label of a vertical axis, at the left edge.
 * @param {number} top
 * @param {number} bottom
 * @param {string} label
 */
const yLabel = (top, bottom, label) => fitted({ transform: `translate(13 ${(top + bottom) / 2}) rotate(-90)`,
  'text-anchor': 'middle', class: 'axis-label' }, label, bottom - top + 10, 13);

/**
 * Grid lines, ticks and the label of a vertical axis.
 * @param {Scale} y
 * @param {number} left
 * @param {number} right
 * @param {string} label
 */
const yAxis = (y, left, right, label) => shape('g', { class: 'axis' },
  ...(y.ticks ?? ticks(y.low, y.high, Math.max(3, (y.from - y.to) / 32))).flatMap(tick => [
    shape('path', { d: `M${left} ${y.at(tick)}H${right}`, class: 'grid' }),
    // The lowest tick stays clear of the horizontal axis's first.
    shape('text', { x: left - 6, y: Math.min(y.at(tick) + 4, y.from + 1), 'text-anchor': 'end' },
      Math.abs(tick) < 1000 ? tickText(tick) : `${tickText(tick / 1000)}k`)]),
  yLabel(y.to, y.from, label));

/**
 * The outline of a marker that no set has: a plus, a cross, a star, or three spokes that point down or up.
 * @param {number} index
 * @param {number} x
 * @param {number} y
 * @param {number} r
 */
const spokes = (index, x, y, r) => {
  const [count, turn] = [[4, 0], [4, 0.5], [5, 0], [3, 0.5], [3, 0]][index % 5], half = 0.38 * r, length = 1.35 * r;
  const spoke = [[-half, length], [half, length], [half, half / Math.tan(Math.PI / count)]];
  const corners = Array.from({ length: count }, (_, i) => 2 * Math.PI * (i + turn) / count).flatMap(angle =>
    spoke.map(([across, along]) => [x + across * Math.cos(angle) + along * Math.sin(angle),
      y + across * Math.sin(angle) - along * Math.cos(angle)]));
  return `M${corners.map(corner => corner.map(at => at.toFixed(1)).join(' ')).join('L')}z`;
};

/**
 * A series marker, distinguishable by shape without colour. A negative number is for anything but a set.
 * @param {number} colour
 * @param {number} x
 * @param {number} y
 */
const marker = (colour, x, y, isHollow = false, r = 5) => shape('path', {
  class: `dot${isHollow ? ' hollow' : ''}${colour < 0 ? ' slim' : ''}`,
  d: colour < 0 ? spokes(-colour - 1, x, y, r) : `M${x} ${y}` + [
    `m${-0.9 * r} ${-0.9 * r}h${1.8 * r}v${1.8 * r}h${-1.8 * r}z`,
    `m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`,
    `m0 ${-1.3 * r}l${1.3 * r} ${1.3 * r}l${-1.3 * r} ${1.3 * r}l${-1.3 * r} ${-1.3 * r}z`,
    `m0 ${-1.2 * r}l${1.2 * r} ${2.1 * r}h${-2.4 * r}z`,
    `m0 ${1.2 * r}l${1.2 * r} ${-2.1 * r}h${-2.4 * r}z`,
  ][colour % 5],
});

/** @typedef {{ text: string, symbol: (x: number, y: number) => SVGElement }} Key */

/** @type {(scenario: Scenario, series: Series, room: number) => Key} */
const seriesKey = (scenario, { name, colour }, room) => ({ text: described(scenario, name, room),
  symbol: (x, y) => shape('g', { class: colourClass(colour) }, marker(colour, x, y)) });

/** The key of a line with some classes. @type {(text: string, style: string) => Key} */
const styleKey = (text, style) =>
  ({ text, symbol: (x, y) => shape('path', { d: `M${x - 9} ${y}h18`, class: style }) });

/**
 * A legend in as many lines as it needs.
 * @param {Key[]} keys
 * @param {number} width
 */
const legendOf = (keys, width, symbolWidth = 18) => {
  const group = shape('g', { class: 'legend' }), line = 19;
  let x = 0, y = 0;
  for (const key of keys) {
    const wide = symbolWidth + 4 + widthOf(key.text, 13) + 14;
    if (x > 0 && x + wide - 14 > width) [x, y] = [0, y + line];
    const lines = linesOf(key.text, width - symbolWidth - 4, 13);
    group.append(key.symbol(x + symbolWidth / 2, y + 9), textBlock({ x: x + symbolWidth + 4, y: y + 13.5 }, lines));
    y += textLine * (lines.length - 1);
    x += wide;
  }
  return { group, height: keys.length === 0 ? 0 : y + line + 3 };
};

/**
 * An SVG group that acts as a button, with `story` as its tooltip.
 * @param {string} classes
 * @param {string} story
 * @param {() => void} act
 * @param {SVGElement[]} shapes
 */
const pressable = (classes, story, act, ...shapes) => {
  const group = shape('g', { class: `mark ${classes}`, role: 'button', tabindex: 0 },
    shape('title', {}, story), ...shapes);
  // An aria-label would hide visible text from speech input; the title also names the group.
  if (!group.querySelector('text')) group.setAttribute('aria-label', story);
  onPress(group, act);
  return group;
};
