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
 * Dragging, plus and minus zoom.
 * @param {Scale} x In seconds.
 * @param {Scale} y
 * @param {string} label What the values are.
 * @param {Reading[]} readings
 * @param {Zoom['choose']} zoom
 * @param {(value: number) => string} format
 */
const readoutOver = (x, y, label, readings, zoom, format) => {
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

  /** @param {number} clientX */
  const timeAt = clientX => {
    const { left, width } = layer.getBoundingClientRect();
    return x.low + (x.high - x.low) * Math.max(0, Math.min(1, (clientX - left) / width));
  };
  /** @type {number | null} Where a drag began. */
  let start = null;
  layer.addEventListener('pointermove', ({ clientX }) => {
    show(timeAt(clientX));
    if (start === null) return;
    const across = `M${x.at(timeAt(start))} ${y.to}H${x.at(cursor)}`;
    tip.prepend(shape('path', { class: 'window', d: `${across}V${y.from}H${x.at(timeAt(start))}z` }));
  });
  layer.addEventListener('pointerdown', ({ clientX, pointerId }) => {
    layer.setPointerCapture(pointerId);
    show(timeAt(start = clientX));
  });
  layer.addEventListener('pointerup', ({ clientX }) => {
    if (start === null || Math.abs(clientX - start) <= 8) return;
    zoom(timeAt(Math.min(start, clientX)), timeAt(Math.max(start, clientX)));
  });
  layer.addEventListener('lostpointercapture', () => { start = null; });
  layer.addEventListener('pointerleave', event => event.pointerType === 'mouse' && tip.replaceChildren());
  layer.addEventListener('focus', () => show(cursor));
  layer.addEventListener('blur', () => tip.replaceChildren());
  layer.addEventListener('keydown', event => {
    const reach = (x.high - x.low) * ({ '+': 0.25, '-': 1 }[event.key] ?? 0);
    // With Ctrl or Cmd, these keys zoom the browser.
    if (reach > 0 && !event.ctrlKey && !event.metaKey) zoom(cursor - reach, cursor + reach);
    const steps = { ArrowRight: 1, ArrowLeft: -1, Home: -keySteps, End: keySteps }[event.key];
    if (steps === undefined) return;
    event.preventDefault();
    show(cursor + steps * Math.max(0.1, (x.high - x.low) / keySteps));
  });
  return [layer, tip];
};
