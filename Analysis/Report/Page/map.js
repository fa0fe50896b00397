// Shares of runs over two factors. The darker a cell, the fewer of its runs meet the outcome.

/**
 * @typedef {{ share: number | null, text: string, note: string, story: string, set?: string,
 *   hasSymptoms?: boolean }} HeatCell
 * @typedef {{ name: string, title: string, xName: string, yName: string, xs: string[], ys: string[],
 *   cells: HeatCell[], holds?: number }} Heatmap
 */

/**
 * @param {Heatmap} panel
 * @param {Scenario} scenario
 */
kinds.heatmap = (panel, scenario) => {
  /** @param {HeatCell} cell @returns {Attributes} */
  const fillOf = ({ share, hasSymptoms }) => {
    if (share === null) return { class: 'none' };
    if (share < (panel.holds ?? 1)) return { class: 'missed', opacity: 0.08 + 0.42 * (1 - share) };
    return { class: hasSymptoms ? 'out' : 'met' };
  };

  /**
   * @param {HeatCell} cell
   * @param {{ x: number, y: number, width: number, height: number }} box
   */
  const cellOf = (cell, box) => {
    const x = box.x + box.width / 2, y = box.y + box.height / 2;
    const isLarge = box.height >= 48 && box.width >= 110, hasNote = box.height >= 36;
    const command = cell.set === undefined ? '' : commandOf(scenario, cell.set);
    return pressable('', cell.story, () => tell(cell.story, command),
      shape('rect', { ...box, rx: 4, ...fillOf(cell) }),
      shape('text', { x, y: hasNote ? y - 1 : y + 5, 'text-anchor': 'middle', class: isLarge ? 'huge' : 'strong' },
        cell.text),
      ...(hasNote ? [clipped({ x, y: y + 16, 'text-anchor': 'middle', class: 'label' }, cell.note, box.width - 4)]
        : []),
      shape('rect', { ...box, class: 'field' }));
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const room = roomIn(host), { xs, ys } = panel;
    const left = 34 + Math.min(room.width * 0.3, Math.max(...ys.map(level => widthOf(level))));
    const tall = Math.max(24, Math.min(190, (room.height - axisHeight - 4) / ys.length)), bottom = tall * ys.length;
    const whole = room.width - (bottom + axisHeight + 3 > room.height ? 16 : 0);
    const wide = Math.max(72, (whole - left) / xs.length), width = Math.floor(left + wide * xs.length);
    const chart = chartOf(width, bottom + axisHeight + 3, panel.title);
    chart.append(yLabel(0, bottom, panel.yName),
      ...ys.map((level, i) =>
        clipped({ x: left - 8, y: (i + 0.5) * tall + 5, 'text-anchor': 'end', class: 'label' }, level, left - 32)),
      ...xs.map((level, i) =>
        clipped({ x: left + (i + 0.5) * wide, y: bottom + 15, 'text-anchor': 'middle', class: 'label' }, level, wide)),
      shape('text', { x: (left + width) / 2, y: bottom + 33, 'text-anchor': 'middle', class: 'axis-label' },
        panel.xName),
      ...panel.cells.map((cell, i) => cellOf(cell, { x: left + i % xs.length * wide + 2,
        y: Math.floor(i / xs.length) * tall + 2, width: wide - 4, height: tall - 4 })));
    host.append(chart);
  };

  return [{ title: panel.name, heading: panel.title, draw,
    hint: 'The darker the red, the fewer runs. Amber: met, but with symptoms. Click a cell for more.' }];
};

/**
 * @param {{ title: string, holds: number, measured: string, xName: string, yName: string, xs: string[], ys: string[],
 *   cells: { set: string, share: number | null, met: string, range: string, median: string, halted: number,
 *     symptoms?: string }[] }} panel
 * @param {Scenario} scenario
 */
kinds.map = (panel, scenario) => kinds.heatmap({
  ...panel, name: 'Map', title: `Runs in which ${panel.title}, and the median`,
  cells: panel.cells.map(({ set, share, met, range, median, halted, symptoms = halted ? `${halted} halted` : '' }) =>
    share === null ? { set, share, text: 'no run', note: symptoms, story: `${set}: no run is counted.` } : {
      set, share, text: met, note: symptoms || median, hasSymptoms: symptoms !== '',
      story: `${set}: ${met} runs meet the outcome (95% CI ${range}). Median of ${panel.measured}: ${median}.`
        + (symptoms && ` Symptoms: ${symptoms}.`),
    }),
}, scenario);
