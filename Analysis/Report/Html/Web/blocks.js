// The blocks of Results and of the details, as small tables in a grid.

/**
 * @typedef {{ value: number, low: number | null, high: number | null }} Bar
 * @typedef {{ label: string, value: string, interval: string, change: string, changeInterval: string, verdict: string,
 *   tone: number, bar: Bar | null }} BlockRow
 * @typedef {{ title: string, caption: string, headings: string[], rows: BlockRow[], notes: string[] }} ResultBlock
 */

/** The cells of a row, in the order of the headings. */
const blockFields = /** @type {const} */ (['value', 'interval', 'change', 'changeInterval', 'verdict']);

/**
 * @param {Bar} bar
 * @param {Scale} x In percent of the width.
 */
const barOf = ({ value, low, high }, x) => shape('svg', { 'aria-hidden': 'true' },
  shape('rect', { x: `${x.at(Math.min(0, value))}%`, width: `${Math.abs(x.at(value) - x.at(0))}%`, height: '100%' }),
  ...low === null && high === null ? []
    : [shape('line', { x1: `${x.at(low ?? -Infinity)}%`, x2: `${x.at(high ?? Infinity)}%`, y1: '50%', y2: '50%' })]);

/**
 * For each row, the cell with its bar. A bar only compares, so a single one is left out.
 * @param {BlockRow[]} rows
 */
const barCells = rows => {
  const bars = rows.flatMap(row => row.bar ?? []);
  if (bars.length < 2) return [];
  const x = scaleOf([0, ...bars.flatMap(bar => [bar.value, bar.low ?? 0, bar.high ?? 0])], 0, 100, 0);
  return rows.map(({ bar }) => element('td', { class: 'barred' }, ...bar ? [barOf(bar, x)] : []));
};

/** @param {ResultBlock} block */
const blockOf = ({ caption, headings, rows, notes }) => {
  const fields = blockFields.filter(field => rows.some(row => row[field])), bars = barCells(rows);
  const head = element('tr', {}, element('td'), ...bars.slice(0, 1).map(() => element('td', { class: 'barred' })),
    ...fields.map(field => element('th', { scope: 'col', 'data-field': field }, headings[blockFields.indexOf(field)])));
  const body = rows.map((row, i) => element('tr', { 'data-tone': toneOf(row.tone) },
    element('th', { scope: 'row' }, row.label), ...bars.slice(i, i + 1),
    ...fields.map(field => element('td', { 'data-field': field }, row[field]))));
  return element('div', { class: 'block' },
    element('table', {}, element('caption', {}, caption), element('thead', {}, head), element('tbody', {}, ...body)),
    ...notes.map(text => element('p', { class: 'note' }, text)));
};

/** The grid of some blocks; nothing without any. @param {ResultBlock[]} blocks */
const blocksOf = (blocks = []) =>
  blocks.length === 0 ? [] : [element('div', { class: 'blocks' }, ...blocks.map(blockOf))];

/**
 * Gives each grid as many columns as its widest block allows. If even one is too wide, names get their own lines.
 * @param {HTMLElement} host
 */
const layOutBlocks = host => {
  for (const grid of /** @type {NodeListOf<HTMLElement>} */ (host.querySelectorAll('.blocks'))) {
    grid.classList.add('measured');
    const widest = Math.max(...[...grid.querySelectorAll('table')].map(table => table.offsetWidth)) + 1;
    grid.classList.remove('measured');
    grid.style.setProperty('--widest', `${widest}px`);
    grid.classList.toggle('narrow', widest > grid.clientWidth);
  }
};
