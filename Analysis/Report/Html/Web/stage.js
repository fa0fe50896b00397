// The picture of one run: a cell per node, grouped by role and by the sides of a partition, above the chain.

const roleGap = 5, chainHeight = 42;

/** The largest and the smallest legible cell, and the height to aim at, in pixels. */
const stageSizes = {
  usual: { most: 28, least: 13, height: 180 },
  large: { most: 56, least: 13, height: 380 },
};

/**
 * Places the cells of all nodes.
 * @param {Run} run
 * @param {Partition | undefined} cut
 * @param {number} width
 * @param {number} size
 */
const cellLayout = (run, cut, width, size) => {
  const sideOf = cut?.sides ?? run.all.map(() => 0);
  const counts = (cut?.names ?? ['']).map((_, side) => sideOf.filter(one => one === side).length);
  // Each side gets room for its label if possible, and the tallest gets the other columns.
  const all = Math.floor(width / size) + 1 - counts.length;
  const least = Math.max(1, Math.min(Math.ceil(76 / size), Math.floor(all / counts.length)));
  const columns = counts.map(() => least);
  for (let spare = all - least * counts.length; spare > 0; spare--) {
    const rows = counts.map((count, side) => count / columns[side]);
    columns[rows.indexOf(Math.max(...rows))]++;
  }
  const lefts = columns.map((_, side) => size * columns.slice(0, side).reduce((sum, one) => sum + one + 1, 0));
  /** @type {{ x: number, y: number }[]} */
  const places = [];
  let height = run.played?.partitions.length ? 20 : 2 + size / 8;
  const roles = roleNames.flatMap(role => {
    const filled = counts.map(() => 0), top = height;
    run.all.forEach((node, i) => {
      if (node.role !== role) return;
      const side = sideOf[i], k = filled[side]++;
      places[i] = { x: lefts[side] + (k % columns[side] + 0.5) * size,
        y: top + (Math.floor(k / columns[side]) + 0.5) * size };
    });
    const rows = Math.max(...filled.map((count, side) => Math.ceil(count / columns[side])));
    if (rows === 0) return [];
    height += Math.max(10, rows * size) + roleGap;
    return [{ text: `${filled.reduce((a, b) => a + b)} ${role}`, y: top + size / 2 }];
  });
  return { places, roles, lefts, columns, counts, height: all < counts.length ? Infinity : height };
};

/**
 * The chain's stages, each with the blocks that wait for the next stage.
 * @param {Run} run
 * @param {number[]} heights
 * @param {number} at
 * @param {number} width
 */
const chainShapes = (run, heights, at, width) => heights.flatMap((height, i) => {
  const each = Math.min(300, width / heights.length), x = i * each, wide = each - 14, isLast = i === heights.length - 1;
  const stall = run.layers[i - 1]?.still.find(([from, until]) => from < at && at < (until ?? Infinity));
  const waiting = isLast ? 0 : Math.max(0, height - heights[i + 1]), room = Math.floor((wide - 12) / 9);
  const notes = [stall ? 'stalled' : '', waiting > (stall ? 0 : room) ? `${waiting.toLocaleString('en')} waiting` : '']
    .filter(Boolean);
  const note = widthOf(notes.join(', '), 12, true) < wide - 10 ? notes.join(', ') : notes[0] ?? '';
  const blocks = Math.min(waiting, room - Math.ceil(widthOf(note, 12, true) / 9));
  const name = ['proposed', 'finalized', 'executed', 'sealed'][i];
  const textLength = Math.min(wide - 6, widthOf(`${name} `) + widthOf(String(height), 14, true));
  return [shape('path', { d: `M${x + 1} 1h${wide}l${isLast ? '0 19 0 19' : '9 19-9 19'}h${-wide}z`,
    class: stall ? 'link-of-chain stalled' : 'link-of-chain' }),
  shape('text', { x: x + 7, y: 17, class: 'label height', textLength, lengthAdjust: 'spacingAndGlyphs' }, `${name} `,
    shape('tspan', { 'font-weight': 700 }, String(height))),
  shape('text', { x: x + 7, y: 33, class: stall ? 'small bad' : 'small' }, note),
  shape('path', { class: 'new',
    d: Array.from({ length: blocks }, (_, k) => `M${x + wide - 9 * (k + 1)} 23h7v11h-7z`).join('') })];
});

/**
 * Draws the nodes and the chain across the width of the host.
 * @param {HTMLElement} host
 * @param {Run} run
 * @param {(node: string) => void} choose
 * @returns {(at: number, marked: number[], chosen: string | undefined) => void} Shows a moment.
 */
const drawStage = (host, run, choose, sizes = stageSizes.usual) => {
  const { played } = run, width = host.clientWidth, cuts = [undefined, ...played?.partitions ?? []];
  const left = 10 + widthOf(`${run.all.length} verification`, 13);
  /** @param {number} cell */
  const heightWith = cell => Math.max(...cuts.map(cut => cellLayout(run, cut, width - left - 4, cell).height));
  // Cells shrink to keep the picture low, but stay legible unless the sides of a partition need the width.
  let size = sizes.most;
  while (size > sizes.least && heightWith(size) > sizes.height) size--;
  while (size > 2 && heightWith(size) === Infinity) size--;
  const room = Math.ceil(heightWith(size)), height = room + (played ? chainHeight : 0);
  const cells = run.all.map(node => shape('g', { class: 'node', 'data-node': node.name }));
  const labels = shape('g'), chain = shape('g', { transform: `translate(0 ${room})` });
  const ring = shape('circle', { r: 0.62 * size, class: 'leader' });
  const frame = shape('rect', { width: size + 2, height: size + 2, rx: 3, class: 'picked' });
  const picture = shape('svg', { width, height, tabindex: 0, role: 'application',
    'aria-label': `The nodes of ${run.set}. Arrow keys choose a node and show its history.` },
  shape('g', { transform: `translate(${left} 0)` }, labels, ...cells, frame, ring), chain);
  host.append(picture);

  let layout = cellLayout(run, undefined, width - left - 4, size), arranged = -1, picked = -1;
  /** @param {Partition | undefined} cut */
  const arrange = cut => {
    layout = cellLayout(run, cut, width - left - 4, size);
    layout.places.forEach(({ x, y }, i) =>
      cells[i].setAttribute('transform', `translate(${x} ${y}) scale(${size / 20})`));
    labels.replaceChildren(
      ...layout.roles.map(({ text, y }) => shape('text', { x: -8, y: y + 4.5, 'text-anchor': 'end' }, text)),
      ...(cut ? [shape('text', { x: -8, y: 13, 'text-anchor': 'end', class: 'bad' }, 'partition')] : []),
      ...(cut?.names ?? []).flatMap((name, side) => [
        fitted({ x: layout.lefts[side] + 2, y: 13, class: 'bad side' }, `${name}: ${layout.counts[side]}`,
          (layout.columns[side] + 0.4) * size, 13, true),
        ...(side === 0 ? []
          : [shape('path', { d: `M${layout.lefts[side] - size / 2} 2V${layout.height - 4}`, class: 'cut' })])]));
  };

  // The cells are redrawn while the run plays, so a click's press and release may meet different elements.
  cells.forEach((cell, i) => cell.addEventListener('pointerdown', () => choose(run.all[i].name)));
  picture.addEventListener('keydown', event => {
    const step = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: 1, ArrowUp: -1, Enter: 0 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const order = layout.places.map((place, i) => ({ ...place, i })).sort((a, b) => a.y - b.y || a.x - b.x);
    const from = order.findIndex(one => one.i === picked), here = order[from];
    const next = !here ? order[0] : !['ArrowDown', 'ArrowUp'].includes(event.key) ? order[from + step]
      : order.filter(one => step * (one.y - here.y) > 0)
        .sort((a, b) => step * (a.y - b.y) || Math.abs(a.x - here.x) - Math.abs(b.x - here.x))[0];
    if (next) choose(run.all[next.i].name);
  });

  /** @type {string[]} */
  const drawn = [];
  return (at, marked, chosen) => {
    const cut = Math.max(0, cuts.findIndex(one => one && one.from <= at && at < (one.until ?? Infinity)));
    if (cut !== arranged) arrange(cuts[arranged = cut]);
    const now = played && chainAt(played, at), involved = new Set(marked);
    run.all.forEach((node, i) => {
      const state = stateAt(node, at), isLeader = i === now?.leader, key = `${state} ${isLeader} ${involved.has(i)}`;
      if (key === drawn[i]) return;
      drawn[i] = key;
      const suffix = size < 21 ? '' : /-0*(\d{1,3})$/.exec(node.name)?.[1];
      cells[i].replaceChildren(
        shape('title', {}, `${node.name}: ${stateText(run, state)}${isLeader ? ', leader' : ''}`),
        shape('rect', { x: -10, y: -10, width: 20, height: 20, class: involved.has(i) ? 'involved' : 'field' }),
        ...glyphOf(run, state[1], state[2], suffix));
    });
    picked = run.all.findIndex(node => node.name === chosen);
    const [leader, own] = [now?.leader ?? -1, picked].map(i => layout.places[i] ?? { x: -999, y: 0 });
    fill(ring, { cx: leader.x, cy: leader.y }, []);
    fill(frame, { x: own.x - size / 2 - 1, y: own.y - size / 2 - 1 }, []);
    if (now) chain.replaceChildren(...chainShapes(run, now.heights, at, width));
  };
};

/**
 * The legend of the shapes that occur in some runs.
 * @param {Run[]} runs
 * @param {number} width
 */
const stageLegend = (runs, width) => {
  const used = new Set(runs.flatMap(run => run.all.flatMap(node => (node.states ?? []).map(one => lookOf(one[1])))));
  /** @param {string} text @param {SVGElement[]} shapes @returns {Key} */
  const key = (text, ...shapes) =>
    ({ text, symbol: (x, y) => shape('g', { transform: `translate(${x} ${y}) scale(.8)` }, ...shapes) });
  const differ = runs.some(run => run.images.join() !== runs[0].images.join());
  const { group, height } = legendOf([
    ...runs.slice(0, differ ? 2 : 1).flatMap((run, side) => (run.images.length > 0 ? run.images : ['']).map((_, i) =>
      key(imageText(run, i) + (differ ? [' (left)', ' (right)'][side] : ''), ...glyphOf(run, 0, i)))),
    ...looks.filter(look => look.flags > 0 && used.has(look)).reverse()
      .map(look => key(look.name, ...glyphOf(runs[0], look.flags, 0))),
    ...(runs.some(run => run.played) ? [key('leader', shape('circle', { r: 9, class: 'leader' }))] : []),
    ...(runs.some(run => run.played?.chapters.some(one => one.nodes.length > 0))
      ? [key('involved', shape('rect', { x: -9, y: -9, width: 18, height: 18, class: 'involved' }),
        shape('rect', { x: -5, y: -5, width: 10, height: 10, class: 'involved' }))] : []),
  ], width);
  return shape('svg', { width, height, role: 'group', 'aria-label': 'Legend' }, group);
};
