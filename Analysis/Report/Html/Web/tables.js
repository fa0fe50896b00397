// Tables, as the terminal lays them out.

/**
 * @typedef {{ text: string, tone?: number, run?: RunKey | null, event?: string | null }} LayoutCell
 * @typedef {{ label: string, cells: LayoutCell[], isNote?: boolean }} LayoutLine
 * @typedef {{ caption: string, corner: string, headings: { text: string, span: number }[][], lines: LayoutLine[],
 *   hasSecondLabel?: boolean, notes?: string[] }} TableLayout As in C#. The headings lack the corner.
 * @typedef {{ title: string, header: string[], rows: string[][], notes: string[] }} PlainTable `SummaryTable` in C#.
 */

/** @type {(table: PlainTable) => TableLayout} */
const layoutOf = ({ title, header: [corner, ...headings], rows, notes }) => ({
  caption: title, corner, notes, headings: [headings.map(text => ({ text, span: 1 }))],
  lines: rows.map(([label, ...cells]) => ({ label, cells: cells.map(text => ({ text })) })),
});

/** The rows of a table's headings. @type {(table: TableLayout, scenario: Scenario) => HTMLElement[]} */
const headingsOf = ({ corner, headings }, { descriptions }) => headings.map((row, i) => {
  const isLast = i === headings.length - 1;
  return element('tr', {}, isLast && corner ? element('th', { scope: 'col' }, corner) : element('td'),
    ...row.map(({ text, span }) => {
      const title = Object.hasOwn(descriptions, text) ? descriptions[text] : '';
      const made = element(text ? 'th' : 'td',
        { colspan: span, ...text && { scope: 'col', class: isLast ? '' : 'group' }, ...title && { title } }, text);
      made.style.gridColumn = `span ${span}`;
      return made;
    }));
});

/** @param {TableLayout} table */
const columnsOf = table => Math.max(...table.lines.map(line => line.cells.length));

/** @type {(table: TableLayout, scenario: Scenario) => HTMLElement} */
const gridOf = (table, scenario) => {
  const { caption, lines } = table;
  /** @param {LayoutCell} cell */
  const cellOf = ({ text, tone = 0, run, event = null }) => {
    const said = [element('span', { class: text.length <= 24 ? 'whole' : '' }, text)];
    return element('td', { class: toneOf(tone) }, ...run ? [runButton(scenario, run, event, said)] : said);
  };
  const made = element('table', { class: 'key', 'aria-label': caption },
    element('thead', {}, ...headingsOf(table, scenario)),
    element('tbody', {}, ...lines.map(({ label, cells, isNote }, i) =>
      element('tr', { class: isNote ? 'remark' : '' },
        label && (isNote || label !== lines[i - 1]?.label) ? element('th', { scope: 'row' }, label) : element('td'),
        ...cells.map(cellOf)))));
  made.style.setProperty('--columns', String(columnsOf(table)));
  return made;
};

/**
 * Divides a table's columns evenly among blocks, each of which repeats the labels.
 * @param {TableLayout} table
 * @param {number} wanted There are fewer blocks if there are fewer columns.
 * @returns {TableLayout[]}
 */
const blocksOf = (table, wanted) => {
  const labels = table.hasSecondLabel ? 1 : 0, columns = columnsOf(table) - labels, count = Math.min(wanted, columns);
  return Array.from({ length: count }, (_, block) => {
    const isShown = (/** @type {number} */ i) => i < labels || Math.floor((i - labels) * count / columns) === block;
    const headings = table.headings.map(row => {
      const shown = row.flatMap(heading => Array.from({ length: heading.span }, () => heading))
        .filter((__, i) => isShown(i));
      return [...new Set(shown)].map(heading => ({ ...heading, span: shown.filter(one => one === heading).length }));
    });
    const lines = table.lines.map(line => ({ ...line, cells: line.cells.filter((__, i) => isShown(i)) }))
      .filter(line => !line.isNote || line.cells.slice(labels).some(cell => cell.text));
    return { ...table, headings, lines };
  });
};

/** @type {WeakMap<Element, { table: TableLayout, scenario: Scenario }>} What each table's box shows. */
const tableIn = new WeakMap();

/**
 * A table below its caption. The buttons stand outside the table, whose cells may become a grid.
 * @param {TableLayout} table
 * @param {Scenario} scenario
 */
const tableOf = (table, scenario) => {
  const { caption, notes = [] } = table, box = element('div', { class: 'wide' }, gridOf(table, scenario));
  tableIn.set(box, { table, scenario });
  return element('section', { class: 'table' },
    element('div', { class: 'table-head' }, element('h2', {}, caption), ...copyTableButtons(table, scenario)),
    box, ...notes.map(text => element('p', { class: 'note' }, text)));
};

/** @param {Element} box */
const isTooWide = box => box.scrollWidth > box.clientWidth;

/** Continues a table that is too wide in as few blocks as fit. @param {Element} box */
const divideTable = box => {
  const shown = tableIn.get(box);
  if (!shown) return;
  const { table, scenario } = shown, least = Math.ceil(box.scrollWidth / box.clientWidth);
  for (let count = Math.min(least, columnsOf(table)); count <= columnsOf(table) && isTooWide(box); count++)
    box.replaceChildren(...blocksOf(table, count).map(block => gridOf(block, scenario)));
};

/**
 * Narrows each table until it fits: labels go above their cells, the type shrinks, columns continue below, and at last
 * words break.
 * @param {HTMLElement} host
 */
const layOutTables = host => {
  for (const box of host.querySelectorAll('.wide')) {
    for (const step of ['stacked', 'tight']) box.classList.toggle(step, isTooWide(box));
    divideTable(box);
    box.classList.toggle('broken', isTooWide(box));
  }
};
