// The time to seal by stage: a stacked bar per set, whose numbered segments a key explains.

/**
 * @typedef {{ label: string, kind: number, end: string, values: string, differs: boolean }} StageKey
 * @typedef {{ set: string, seconds: number[], text: string }} StageBar
 * @typedef {{ title: string, condition: string, bars: StageBar[], keyTitle: string, stages: StageKey[],
 *   notes: string[], kinds: string[] }} StageChart
 */

/**
 * @param {{ charts: StageChart[] }} panel
 * @param {Scenario} scenario
 */
kinds.budget = ({ charts }, scenario) => {
  const line = 22, gap = 10, leastRow = 48, styles = ['spent-waiting', 'spent-consensus', 'spent-working'];

  /**
   * A stage's box, with its number if that fits.
   * @param {number} index
   * @param {{ x: number, y: number, width: number, height: number }} box
   */
  const numbered = (index, box) => [shape('rect', box), ...box.width < widthOf(`${index + 1}`, 13) + 2 ? []
    : [shape('text', { x: box.x + box.width / 2, y: box.y + box.height / 2 + 4.5, 'text-anchor': 'middle' },
      `${index + 1}`)]];

  /**
   * The bars above their axis.
   * @param {StageBar[]} bars
   * @param {StageKey[]} stages
   * @param {{ top: number, row: number, width: number, scope: string }} room `scope` ends the axis label.
   */
  const barsOf = (bars, stages, { top, row, width, scope }) => {
    const x = scaleOf([0, ...bars.map(bar => bar.seconds.reduce((a, b) => a + b, 0))], 6, width - 20, 0);
    const rows = bars.flatMap((bar, i) => {
      const y = top + row * i + 26, height = row - 28;
      let sum = 0;
      const segments = bar.seconds.flatMap((seconds, k) => {
        const { label, kind, end } = stages[k], from = x.at(sum);
        sum += seconds;
        const story = `${bar.set}, ${label}: ${number(seconds)} s. Its end: ${end}`;
        return seconds === 0 ? [] : pressable(`spent ${styles[kind]}`, story, () => tell(story, ''),
          ...numbered(k, { x: from, y, width: x.at(sum) - from, height }));
      });
      return [fitted({ x: 6, y: y - 10, class: 'label halo' }, `${bar.set}: ${bar.text}`, width - 6), ...segments];
    });
    return [xAxis(x, top, top + row * bars.length, `mean time since submission (s)${scope}`, width), ...rows];
  };

  /**
   * The key, column by column.
   * @param {StageChart} chart
   * @param {{ top: number, rows: number, columns: number, column: number, width: number }} room
   */
  const keyOf = ({ stages, keyTitle }, { top, rows, columns, column, width }) => {
    const title = keyTitle + (stages.some(stage => stage.differs) ? '; largest changes in bold' : '');
    return [fitted({ x: 0, y: top + 13 }, title, width, 13), ...stages.flatMap((stage, i) => {
      const x = Math.floor(i / rows) * (width + gap) / columns, y = top + line * (1 + i % rows);
      const style = { y: y + 13, class: stage.differs ? 'spent-key differs' : 'spent-key' };
      return [
        shape('g', { class: `spent ${styles[stage.kind]}` },
          ...numbered(i, { x, y, width: 22, height: 17 })),
        fitted({ ...style, x: x + 27 }, stage.label, column - 31 - widthOf(stage.values, 13, stage.differs), 13,
          stage.differs),
        shape('text', { ...style, x: x + column, 'text-anchor': 'end' }, stage.values)];
    })];
  };

  /**
   * @param {StageChart} chart
   * @param {{ width: number, height: number }} room
   */
  const drawingOf = (chart, { width, height }) => {
    const legend = legendOf(chart.kinds.map((text, kind) => ({ text, symbol: (x, y) => shape('g',
      { class: `spent ${styles[kind]}` }, shape('rect', { x: x - 9, y: y - 6, width: 18, height: 12 })) })), width);
    const column = Math.min(width,
      33 + Math.max(...chart.stages.map(one => widthOf(one.label + one.values, 13, one.differs))));
    const columns = Math.floor((width + gap) / (column + gap)), free = height - legend.height - axisHeight;
    const { bars } = chart, notes = linesOf(chart.notes.join(' '), width, 13);
    const rows = Math.ceil(chart.stages.length / columns), keyHeight = line * (1 + rows);
    const row = Math.max(leastRow, Math.min(68, Math.floor((free - keyHeight - line * notes.length) / bars.length)));
    const keyTop = legend.height + row * bars.length + axisHeight, notesTop = keyTop + keyHeight;
    const scope = charts.length > 1 ? `, ${chart.condition}` : '';
    const drawn = chartOf(width, notesTop + line * notes.length, chart.title);
    drawn.append(legend.group, ...barsOf(bars, chart.stages, { top: legend.height, row, width, scope }),
      ...keyOf(chart, { top: keyTop, rows, columns, column, width }),
      ...notes.map((text, i) => shape('text', { x: 0, y: notesTop + line * i + 14 }, text)));
    return drawn;
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const at = Math.min(scenario.state.budget ?? 0, charts.length - 1);
    const room = roomIn(host,
      selector('Condition', charts.map(one => one.condition), at, chosen => { scenario.state.budget = chosen; }));
    host.append(drawingOf(charts[at], room));
  };

  return [{ title: 'Stages', heading: charts.length > 1 ? 'Mean time to seal by stage' : charts[0].title,
    hint: 'Click a stage for its mean and definition.', draw }];
};
