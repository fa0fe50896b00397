// How often nodes diverged: a square for each set and seed, above the heights that one diverged node executed.

/**
 * @typedef {{ hasDiverged: boolean, isHalted: boolean, hasIncorrectSeal: boolean, isUnknown: boolean,
 *   hasDivergedOutside: boolean, text: string }} RunOutcome
 * @typedef {{ label: string, scenario: string, set: string | null, text: string,
 *   squares: ({ name: string, set: string, seed: number, outcome: RunOutcome } | null)[],
 *   parts: { outcome: RunOutcome, runs: number }[] }} SeedRow
 * @typedef {{ title: string, groups: { title: string, rows: SeedRow[] }[], keys: RunOutcome[],
 *   panes: TimeChart[] }} DivergencePicture As in C#.
 */

/**
 * The square or bar of an outcome. Its signs tell the outcomes apart without colour.
 * @type {(outcome: RunOutcome, x: number, y: number, width: number, height: number) => SVGElement}
 */
const outcomeShape = (outcome, x, y, width, height) => {
  const { hasDiverged, isHalted, hasIncorrectSeal, isUnknown, hasDivergedOutside: outside } = outcome;
  const looks = Object.entries({ diverged: hasDiverged, halted: isHalted, unknown: isUnknown, outside });
  const middle = x + width / 2, half = Math.min(width, height) / 2;
  const pause = `M${middle - 0.3 * half} ${y + 0.25 * height}v${height / 2}m${0.6 * half} 0v${-height / 2}`;
  const slash = `M${middle - half + 1} ${y + height - 1}L${middle + half - 1} ${y + 1}`;
  const signs = (isHalted ? pause : '') + (hasIncorrectSeal ? slash : '');
  return shape('g', { class: ['outcome', ...looks.filter(([, isSo]) => isSo).map(([name]) => name)].join(' ') },
    shape('rect', { x, y, width, height }), ...signs && width >= 6 ? [shape('path', { d: signs })] : []);
};

/**
 * Opens a run's replay if the report has it, and otherwise gives its command.
 * @param {Scenario} scenario
 * @param {RunKey} run
 * @param {string} story
 */
const openSquare = (scenario, run, story) => {
  if (replayOf(scenario, run)?.played) openRun(scenario, run);
  else tell(`${story}. This command tells its story:`, runCommand(scenario, run));
};

/** Makes the squares of a row one stop of the Tab key, within which the arrow keys move. @param {SVGElement[]} all */
const withArrowKeys = all => all.map((square, i) => {
  square.addEventListener('keydown', event => {
    const next = all[i + ({ ArrowRight: 1, ArrowLeft: -1 }[event.key] ?? NaN)];
    if (next) event.preventDefault();
    next?.focus();
  });
  return fill(square, { tabindex: i === 0 ? 0 : -1 }, []);
});

/**
 * @param {DivergencePicture} panel
 * @param {Scenario} scenario
 */
kinds.divergencepicture = (panel, scenario) => {
  const rows = panel.groups.flatMap(group => group.rows), seeds = rows[0].squares.length, gap = 10, leastCell = 11;

  /**
   * A set's squares, which wrap, or its bar.
   * @param {SeedRow} row
   * @param {{ left: number, top: number, width: number, cell: number }} box
   */
  const runsIn = (row, { left, top, width, cell }) => {
    const across = Math.max(1, Math.floor(width / cell)), total = row.parts.reduce((sum, part) => sum + part.runs, 0);
    if (seeds === 0) {
      return row.parts.map(({ outcome, runs }, i) => {
        const before = row.parts.slice(0, i).reduce((sum, part) => sum + part.runs, 0);
        const bar = outcomeShape(outcome, left + width * before / total, top, width * runs / total, cell - 2);
        bar.prepend(shape('title', {}, `${row.label}: ${runs} of ${total} runs: ${outcome.text}`));
        return bar;
      });
    }
    return withArrowKeys(row.squares.flatMap((square, i) => {
      if (!square) return [];
      const story = `${row.label}, ${square.name}: ${square.outcome.text}`;
      const [x, y] = [left + (i % across) * cell, top + Math.floor(i / across) * cell];
      const open = () => row.set === null ? tell(`${story}.`, '')
        : openSquare(scenario, { ...square, scenario: row.scenario }, story);
      return [pressable('square', story, open, outcomeShape(square.outcome, x, y, cell - 2, cell - 2))];
    }));
  };

  /**
   * Lays out the rows of all conditions.
   * @param {number} width
   * @param {number} most The largest cell.
   * @param {number} columns The conditions side by side; 0 for one below the other, with the counts beside the runs.
   * @param {boolean} hasCounts Without them, the squares may wrap.
   */
  const layOut = (width, most, columns, hasCounts) => {
    const size = width < 560 ? 11 : 13, font = size === 11 ? 'fixed tiny' : 'fixed';
    const labels = Math.min((size === 11 || !hasCounts ? 0.25 : 0.36) * width,
      gap + Math.max(...rows.map(row => widthOf(row.label, size))));
    const texts = columns > 0 ? 0 : gap + Math.max(...rows.map(row => widthOf(row.text, size)));
    const column = (width - labels) / Math.max(1, columns), room = column - texts - (columns > 1 ? gap : 0);
    // One column always fits, as its squares wrap.
    if (columns !== 1 && room < (hasCounts ? Math.max(100, seeds * leastCell) : 5 * leastCell)) return null;
    const across = Math.max(1, Math.ceil(seeds / Math.max(1, Math.ceil(seeds / Math.floor(room / leastCell)))));
    const cell = Math.max(leastCell, Math.min(most, Math.floor(room / across)));
    const wide = seeds === 0 ? room : across * cell;
    const tall = cell * Math.max(1, Math.ceil(seeds / across));
    /** @type {SVGElement[]} */
    const shapes = [];
    let top = 3;
    for (let first = 0; first < panel.groups.length; first += Math.max(1, columns)) {
      const groups = panel.groups.slice(first, first + Math.max(1, columns));
      const [titleSize, titleFont] = hasCounts ? [13, 'group-title'] : [11, 'group-title tiny'];
      const titles = groups.map(({ title }) => title ? linesOf(title, column - gap, titleSize, true) : []);
      if (columns > 1 && titles.flat().some(line => widthOf(line.trimEnd(), titleSize, true) > column - 4)) return null;
      shapes.push(...titles.flatMap((lines, i) => lines.length === 0 ? []
        : [textBlock({ x: labels + i * column, y: top + titleSize, class: titleFont }, lines, 0, titleSize + 4)]));
      top += (titleSize + 4) * Math.max(...titles.map(lines => lines.length));
      for (const set of new Set(groups.flatMap(group => group.rows.map(row => row.set)))) {
        const own = groups.map(group => group.rows.find(row => row.set === set)), middle = top + cell / 2 + 3;
        const name = linesOf(own.find(Boolean)?.label ?? '', labels - gap, size).map(line => line.trimEnd());
        const counts = own.map(row => row && columns > 0 && hasCounts ? linesOf(row.text, column - 4, 12) : []);
        shapes.push(textBlock({ x: labels - gap + 2, y: middle, 'text-anchor': 'end', class: font }, name, 0, size),
          ...own.flatMap((row, i) => !row ? [] : [
            ...runsIn(row, { left: labels + i * column, top, width: wide, cell }),
            columns === 0 ? shape('text', { x: labels + wide + gap - 2, y: middle, class: `${font} count` }, row.text)
              : textBlock({ x: labels + i * column, y: top + tall + 10, class: 'small count' }, counts[i], 0, 13)]));
        const below = 13 * Math.max(...counts.map(lines => lines.length));
        top += Math.max(tall + below + (below > 0 || tall > cell ? 4 : 0), cell / 2 + size * name.length - 5);
      }
    }
    return { shapes, height: top };
  };

  /**
   * The first layout that fits a height, or else the lowest. Many conditions fit only without their counts, which
   * the table has too.
   * @param {number} width
   * @param {number} aim The height that leaves the panes their share.
   * @param {number} limit The height beyond which the picture leaves the screen.
   */
  const squaresIn = (width, aim, limit) => {
    const columns = [...new Set([0, panel.groups.length, 3, 2, 1])].filter(one => one <= panel.groups.length);
    /** @type {(counts: number[], hasCounts: boolean) => { shapes: SVGElement[], height: number }[]} */
    const layouts = (counts, hasCounts) => [36, 30, 24, 20, 17, 15, 13, leastCell]
      .flatMap(most => counts.flatMap(count => layOut(width, most, count, hasCounts) ?? []));
    const counted = layouts(columns, true), fitting = counted.find(one => one.height <= aim);
    if (fitting) return fitting;
    const [lowest] = counted.sort((one, other) => one.height - other.height);
    if (lowest.height <= limit) return lowest;
    const bare = layouts(columns.filter(count => count > 1), false);
    return bare.find(one => one.height <= limit)
      ?? [lowest, ...bare].sort((one, other) => one.height - other.height)[0];
  };

  /**
   * The panes side by side, or one below the other if they would be too narrow.
   * @param {number} width
   * @param {number} room The height to aim at.
   * @param {Zoom} zoom
   */
  const panesIn = (width, room, zoom) => {
    const isStacked = width < 230 * panel.panes.length, wide = isStacked ? width : width / panel.panes.length;
    const titles = panel.panes.map(pane => linesOf(pane.name, wide - 12, 13, true));
    const head = 4 + 15 * Math.max(...titles.map(lines => lines.length));
    const least = Math.max(isOnPaper() ? 280 : 170, ...panel.panes.map(pane => leastHeightOf(pane, wide + 60)));
    const each = head + (isStacked ? Math.max(220, least) : Math.max(least, room - head));
    const shapes = panel.panes.map((pane, i) =>
      shape('g', { transform: isStacked ? `translate(0 ${i * each})` : `translate(${i * wide} 0)` },
        textBlock({ x: 6, y: 13, class: 'group-title' }, titles[i], 0, 15),
        fill(timePane(pane, zoom, wide, each - head, isStacked || i === 0),
          { transform: `translate(0 ${head})` }, [])));
    return { shapes, height: each * (isStacked ? panel.panes.length : 1) };
  };

  let arePanesWanted = false;

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height } = roomIn(host), zoom = zoomOf(host, scenario, 'panes');
    // Panes that would push the table off the first screen are drawn on request.
    const mayScroll = arePanesWanted || isNarrow() || isOnPaper();
    const hasPanes = panel.panes.length > 0 && (mayScroll || panesIn(width, 0, zoom).height <= height);
    const request = element('button', { type: 'button' }, 'Show how a node diverged');
    request.addEventListener('click', () => {
      arePanesWanted = true;
      draw(host);
    });
    const isOffered = panel.panes.length > 0 && !hasPanes;
    const legend = legendOf(panel.keys.map(outcome =>
      ({ text: outcome.text, symbol: (x, y) => outcomeShape(outcome, x - 7, y - 7, 14, 14) })), width, 14);
    const limit = height - legend.height - 4 - (hasPanes ? panesIn(width, 0, zoom).height + 4 : isOffered ? 30 : 0);
    const squares = squaresIn(width, hasPanes ? Math.min(limit, 0.3 * height) : limit, limit);
    const top = squares.height + 4 + legend.height, panes = hasPanes ? panesIn(width, height - top - 4, zoom) : null;
    host.append(fill(chartOf(width, top + (panes ? panes.height + 4 : 0), panel.title), {}, [...squares.shapes,
      fill(legend.group, { transform: `translate(0 ${squares.height + 4})` }, []),
      shape('g', { transform: `translate(0 ${top + 4})` }, ...panes?.shapes ?? [])]));
    if (isOffered) host.append(request);
  };

  return [{ title: 'Runs', heading: panel.title, draw,
    hint: seeds > 0 ? 'A square opens its run, or gives its command.' : '' }];
};
