// Shares of runs over two factors. The darker a cell, the fewer of its runs meet the outcome.

/**
 * @typedef {{ share: number | null, text: string, note: string, problem: string, story: string,
 *   set: string | null }} HeatCell
 * @typedef {{ title: string, xName: string, yName: string, xs: string[], ys: string[], cells: HeatCell[],
 *   holds: number }} Heatmap
 */

/**
 * @param {Heatmap} panel
 * @param {Scenario} scenario
 */
kinds.heatmap = (panel, scenario) => {
  /** The lines below a cell's count. @type {(cell: HeatCell, width: number) => string[]} */
  const notesOf = ({ note, problem }, width) =>
    [note, problem].filter(Boolean).flatMap(text => linesOf(`${text} `, width, 12));

  /** @param {HeatCell} cell @returns {Attributes} */
  const fillOf = ({ share, problem }) => {
    if (share === null) return { class: 'none' };
    if (share < panel.holds) return { class: 'missed', opacity: 0.08 + 0.42 * (1 - share) };
    return { class: problem ? 'out' : 'met' };
  };

  /**
   * @param {HeatCell} cell
   * @param {{ x: number, y: number, width: number, height: number }} box
   */
  const cellOf = (cell, box) => {
    const notes = notesOf(cell, box.width - 4), isLarge = box.width >= 130;
    const x = box.x + box.width / 2, y = box.y + (box.height - textLine * notes.length) / 2 + 6;
    const command = cell.set === null ? '' : commandOf(scenario, cell.set);
    return pressable('', cell.story, () => tell(cell.story, command),
      shape('rect', { ...box, rx: 4, ...fillOf(cell) }),
      shape('text', { x, y, 'text-anchor': 'middle', class: isLarge ? 'huge' : 'strong' }, cell.text),
      textBlock({ x, y: y + textLine, 'text-anchor': 'middle', class: 'label small' }, notes),
      shape('rect', { ...box, class: 'field' }));
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const room = roomIn(host), { xs, ys } = panel;
    const names = ys.map(level => linesOf(level, room.width * 0.25));
    const left = 10 + Math.max(...[panel.yName, ...names.flat()].map(line => widthOf(line)));
    const words = [...xs.flatMap(text => linesOf(text, 0)), ...panel.cells.flatMap(cell => notesOf(cell, 0))];
    const wide = Math.max((room.width - left) / xs.length, ...words.map(word => widthOf(word, 13) + 4),
      ...panel.cells.map(cell => widthOf(cell.text, 14, true) + 6));
    const heads = xs.map(level => linesOf(level, wide - 4, 13)), width = Math.floor(left + wide * xs.length);
    const top = 4 + textLine * (1 + Math.max(...heads.map(lines => lines.length)));
    const tall = 22 + textLine * Math.max(...names.map(lines => lines.length),
      ...panel.cells.map(cell => 1 + notesOf(cell, wide - 8).length));
    const chart = chartOf(width, top + tall * ys.length, panel.title);
    chart.append(shape('text', { x: left - 8, y: top - 7, 'text-anchor': 'end', class: 'axis-label' }, panel.yName),
      shape('text', { x: (left + width) / 2, y: 13, 'text-anchor': 'middle', class: 'axis-label' }, panel.xName),
      ...names.map((lines, i) => textBlock({ x: left - 8, y: top + (i + 0.5) * tall + 5, 'text-anchor': 'end',
        class: 'label' }, lines, textLine * (lines.length - 1) / 2)),
      ...heads.map((lines, i) => textBlock({ x: left + (i + 0.5) * wide, y: 31, 'text-anchor': 'middle' }, lines)),
      ...panel.cells.map((cell, i) => cellOf(cell, { x: left + i % xs.length * wide + 2,
        y: top + Math.floor(i / xs.length) * tall + 2, width: wide - 4, height: tall - 4 })));
    // A map that is a little too wide shrinks. A larger one scrolls sideways.
    Object.assign(chart.style, { maxWidth: `max(100%, ${0.7 * width}px)`, height: 'auto' });
    host.append(chart);
  };

  return [{ title: panel.title, draw,
    hint: 'The darker the red, the more runs fail. Amber: met, but with a harm. Click a cell for more.' }];
};
