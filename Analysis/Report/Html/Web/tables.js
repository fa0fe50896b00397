// Tables, as the terminal lays them out.

/**
 * @typedef {{ text: string, tone?: number, run?: RunKey | null, event?: string | null }} LayoutCell
 * @typedef {{ label: string, cells: LayoutCell[], isNote?: boolean }} LayoutLine
 * @typedef {{ caption: string, corner: string, headings: { text: string, span: number }[][], lines: LayoutLine[],
 *   notes?: string[] }} TableLayout As in C#. The headings lack the corner.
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

/**
 * A table below its caption. The buttons stand outside the table, whose cells may become a grid.
 * @param {TableLayout} table
 * @param {Scenario} scenario
 */
const tableOf = (table, scenario) => {
  const { caption, lines, notes = [] } = table;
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
  made.style.setProperty('--columns', String(Math.max(...lines.map(line => line.cells.length))));
  return element('section', { class: 'table' },
    element('div', { class: 'table-head' }, element('h2', {}, caption), ...copyTableButtons(table, scenario)),
    element('div', { class: 'wide' }, made), ...notes.map(text => element('p', { class: 'note' }, text)));
};

/** @param {Element} box */
const isTooWide = box => box.scrollWidth > box.clientWidth;

/**
 * Narrows each table until it fits: labels go above their cells, and then the type shrinks. What is still too wide
 * scrolls.
 * @param {HTMLElement} host
 */
const layOutTables = host => {
  for (const box of host.querySelectorAll('.wide')) {
    for (const step of ['stacked', 'tight']) box.classList.toggle(step, isTooWide(box));
    if (isTooWide(box)) box.setAttribute('tabindex', '0');
  }
};
