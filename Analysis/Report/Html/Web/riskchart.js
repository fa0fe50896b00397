// The risk of an exposed start against how far the node is behind: the formula's curve, and the simulated starts.

/**
 * @typedef {{ series: Series, formula: number[][], marks: { seconds: number, risk: Mark }[], diverged: number[],
 *   others: number[] }} RiskLine
 */

/**
 * @param {{ title: string, axis: string, ticks: { seconds: number, label: string }[], lines: RiskLine[] }} panel
 */
kinds.riskchart = panel => {
  const left = 50, right = 20, rug = 7;
  const ends = [panel.ticks[0], panel.ticks[panel.ticks.length - 1]].map(tick => Math.log(tick.seconds));

  /** @returns {Key[]} */
  const keys = () => {
    const [first] = panel.lines, own = panel.lines.length === 1 ? colourClass(first.series.colour) : '';
    /** @type {(line: RiskLine, text: string) => Key} */
    const markKey = ({ series }, text) => ({ text,
      symbol: (x, y) => shape('g', { class: colourClass(series.colour) }, marker(series.colour, x, y)) });
    return [
      styleKey('formula: 1 − (1 − p)^chunks', `curve ${own}`),
      ...panel.lines.map(line => markKey(line, `simulated: ${line.series.name}`)),
      { text: 'single starts (top: diverged)',
        symbol: (x, y) => shape('path', { d: `M${x} ${y - 4}v8`, class: `whisker light ${own}` }) },
    ];
  };

  /**
   * @param {RiskLine} line
   * @param {(seconds: number) => number} x
   * @param {Scale} y
   */
  const drawLine = ({ series: { colour }, formula, marks, diverged, others }, x, y) => {
    /** @type {(times: number[], top: number) => string} */
    const strokes = (times, top) => times.map(time => `M${x(time)} ${top}v${rug}`).join('');
    return shape('g', { class: colourClass(colour) },
      shape('path', { class: 'curve', d: `M${formula.map(([time, risk]) => `${x(time)} ${y.at(risk)}`).join('L')}` }),
      shape('path', { class: 'whisker light', d: strokes(diverged, y.to - rug - 5) + strokes(others, y.from + 5) }),
      ...marks.map(({ seconds, risk }) => pressable('', risk.story, () => tell(risk.story, ''),
        shape('circle', { cx: x(seconds), cy: y.at(risk.value), r: 12, class: 'field' }),
        shape('path', { class: 'whisker light',
          d: `M${x(seconds) - 3} ${y.at(risk.low ?? 0)}h6m-3 0V${y.at(risk.high ?? 100)}m-3 0h6` }),
        marker(colour, x(seconds), y.at(risk.value), risk.isCensored, 4.5))));
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height: room } = roomIn(host), legend = legendOf(keys(), width);
    const height = Math.max(room, legend.height + axisHeight + 110), bottom = height - axisHeight;
    const y = scaleOf([0, 100], bottom - rug - 5, legend.height + rug + 8, 0);
    const logarithm = scaleOf(ends, left + 6, width - right, 0), chart = chartOf(width, height, panel.title);
    /** @param {number} seconds */
    const x = seconds => logarithm.at(Math.log(seconds));
    const axis = shape('g', { class: 'axis' });
    let free = 0;
    for (const { seconds, label } of panel.ticks) {
      const half = widthOf(label, 13) / 2;
      axis.append(shape('path', { d: `M${x(seconds)} ${y.to}V${y.from}`, class: 'grid' }));
      if (x(seconds) - half < free) continue;
      axis.append(shape('text', { x: x(seconds), y: bottom + 14, 'text-anchor': 'middle' }, label));
      free = x(seconds) + half + 4;
    }
    axis.append(fitted({ x: width / 2, y: bottom + 30, 'text-anchor': 'middle', class: 'axis-label' },
      panel.axis, width, 13));
    chart.append(legend.group, yAxis(y, left, width - right, 'risk per start (%)'), axis,
      ...panel.lines.map(line => drawLine(line, x, y)));
    host.append(chart);
  };

  return [{ title: 'Risk per start', heading: panel.title, draw,
    hint: 'A mark pools starts that were about equally far behind. Click it for its counts.' }];
};
