// The values of a chart over time at the pointer, or at the keyboard's cursor.

/** @typedef {{ name: string, style: string, valueAt: (seconds: number) => number | null }} Reading */

/**
 * A line's value at a time, interpolated; null beyond its ends.
 * @param {number[][]} points Seconds and values.
 * @returns {Reading['valueAt']}
 */
const interpolated = points => seconds => {
  const next = points.findIndex(([at]) => at >= seconds);
  if (next < 0 || (next === 0 && points[0][0] > seconds)) return null;
  const [[from, first], [until, last]] = [points[Math.max(0, next - 1)], points[next]];
  return until === from ? last : first + (last - first) * (seconds - from) / (until - from);
};

/**
 * A layer over a plot that shows the lines' values on hover and focus. The arrow keys move its cursor.
 * @param {Scale} x In seconds.
 * @param {Scale} y
 * @param {string} label What the values are.
 * @param {Reading[]} readings
 * @param {(value: number) => string} format
 */
const readoutOver = (x, y, label, readings, format = number) => {
  const keySteps = 50, row = 16, tip = shape('g', { class: 'readout', 'pointer-events': 'none' });
  const layer = shape('rect', { x: x.from, y: y.to, width: x.to - x.from, height: y.from - y.to, class: 'field reads',
    tabindex: 0, role: 'slider', 'aria-label': `${label}, by time`, 'aria-valuemin': x.low, 'aria-valuemax': x.high,
    'aria-valuenow': x.low });
  let cursor = (x.low + x.high) / 2;

  /** @param {number} seconds */
  const show = seconds => {
    const unit = x.high - x.low > 60 ? 1 : 0.1;
    cursor = Math.max(x.low, Math.min(x.high, Math.round(seconds / unit) * unit));
    const rows = [{ text: `at ${tickText(Number(cursor.toFixed(1)))} s`, style: 'base-case' },
      ...readings.flatMap(({ name, style, valueAt }) => {
        const value = valueAt(cursor);
        return value === null ? [] : [{ text: `${name}: ${format(value)}`, style }];
      })];
    const at = x.at(cursor), width = 12 + Math.max(...rows.map(({ text }) => widthOf(text, 13)));
    const left = Math.max(0, at + 8 + width > x.to ? at - 8 - width : at + 8);
    tip.replaceChildren(shape('path', { class: 'cursor', d: `M${at} ${y.to}V${y.from}` }),
      shape('rect', { x: left, y: y.to, width, height: row * rows.length + 8, rx: 4, class: 'none' }),
      ...rows.map(({ text, style }, i) => shape('text', { x: left + 6, y: y.to + row * (i + 1), class: style }, text)));
    fill(layer, { 'aria-valuenow': cursor, 'aria-valuetext': rows.map(({ text }) => text).join(', ') }, []);
  };

  /** @param {PointerEvent} event */
  const follow = event => {
    const { left, width } = layer.getBoundingClientRect();
    show(x.low + (x.high - x.low) * (event.clientX - left) / width);
  };
  layer.addEventListener('pointermove', follow);
  layer.addEventListener('pointerdown', follow);
  layer.addEventListener('pointerleave', event => event.pointerType === 'mouse' && tip.replaceChildren());
  layer.addEventListener('focus', () => show(cursor));
  layer.addEventListener('blur', () => tip.replaceChildren());
  layer.addEventListener('keydown', event => {
    const steps = { ArrowRight: 1, ArrowLeft: -1, Home: -keySteps, End: keySteps }[event.key];
    if (steps === undefined) return;
    event.preventDefault();
    show(cursor + steps * Math.max(0.1, (x.high - x.low) / keySteps));
  });
  return [layer, tip];
};
