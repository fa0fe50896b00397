// Copies the Answer as Markdown, a table for a spreadsheet, or a command.

/**
 * Copies a text, and says so on its button. If the browser refuses, it offers the text for copying by hand.
 * @param {HTMLElement} source
 * @param {string} text
 */
const copyText = async (source, text) => {
  source.classList.remove('copied');
  byId('copied').textContent = '';
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    const field = /** @type {HTMLTextAreaElement} */ (byId('uncopied-text'));
    field.value = text;
    /** @type {HTMLDialogElement} */ (byId('uncopied')).showModal();
    field.select();
    field.scrollTo(0, 0);
    return;
  }
  source.classList.add('copied');
  byId('copied').textContent = 'Copied';
  setTimeout(() => source.classList.remove('copied'), 2000);
};

/**
 * Its label is in the style sheet, so that it is no part of a heading's or a caption's text.
 * @param {string} kind Its class.
 * @param {string} title
 * @param {() => string} textOf
 */
const copyButton = (kind, title, textOf) => {
  const made = button(() => copyText(made, textOf()), { class: `copy ${kind}`, title, 'aria-label': title });
  return made;
};

/** Nothing for a scenario that the report keeps without its Markdown. @param {Scenario} scenario */
const copyAnswerButton = ({ markdown }) =>
  markdown ? [copyButton('of-answer', 'Copy answer with its tables, as Markdown', () => markdown)] : [];

/** An element's words on one line. A menu gives its choice. @param {Node | null} source */
const wordsOf = source => {
  /** @type {(node: Node) => string} */
  const read = node => {
    if (node instanceof HTMLSelectElement) return ` ${node.selectedOptions[0]?.text ?? ''} `;
    if (!(node instanceof Element)) return node.textContent ?? '';
    if (node.matches('svg, .download, .copy')) return ' ';
    const text = [...node.childNodes].map(read).join('');
    if (text && node.matches('h2 small')) return `(${text})`;
    return node.matches('div') ? ` ${text}` : text;
  };
  return source ? read(source).replace(/\s+/g, ' ').trim() : '';
};

/** What spreadsheets do not keep as text: formulas, quoted fields, numbers, dates, times and truth values. */
const convertedTexts = [
  /^([=@"'#＝＠]|[+\-＋－].)/, /^(?=.*\d)[\d\s.,:/%()$€£+-]+(e[+-]?\d+|[ap]m?)?$/i, /^(true|false)$/i,
  /^(?=.*\d)[\d ./-]*(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\d ,./-]*$/i,
];

/** An apostrophe makes a spreadsheet take the rest as text. @param {string} text */
const asSheetText = text => convertedTexts.some(pattern => pattern.test(text)) ? `'${text}` : text;

/** Only a value without a unit or the mark of a bound becomes a number. @param {HTMLTableCellElement} cell */
const asSheetCell = cell => {
  const text = wordsOf(cell), isNumber = /^[+-]?(0|[1-9]\d*|[1-9]\d{0,2}(,\d{3})+)(\.\d+)?%?$/.test(text);
  return isNumber && cell.matches('td:not(.words)') ? text.replaceAll(',', '') : asSheetText(text);
};

/** A row's cells, one for each column, without the bars. @param {HTMLTableRowElement} row */
const listColumns = row => [...row.cells].filter(cell => !cell.matches('.barred'))
  .flatMap(cell => Array.from({ length: cell.colSpan }, () => cell));

/** A row of a table's body, with its group in its label as in Markdown. @param {HTMLTableRowElement} row */
const asSheetRow = row => {
  const [label, ...cells] = listColumns(row), group = row.parentElement?.querySelector('[scope=rowgroup]') ?? null;
  const lead = row.matches('.part') ? '… ' : group ? `${wordsOf(group)}: ` : '';
  return [asSheetText(lead + wordsOf(label)), ...cells.map(asSheetCell)];
};

/** The element that names a table. @param {HTMLTableElement} table */
const findTitle = table => table.caption ?? table.closest('.card')?.querySelector('.panel-head, h2') ?? null;

/** The notes that follow a table or a grid of blocks. @param {Element | null} box */
const listNotes = box => {
  const notes = [];
  for (let next = box?.nextElementSibling; next?.matches('.note, .sentence, ul.soft'); next = next.nextElementSibling)
    notes.push(...next.matches('ul') ? next.children : [next]);
  return notes;
};

/**
 * A table as tab-separated lines: its title, one row of headings, its rows, and the notes that explain its marks.
 * @param {HTMLTableElement} table
 */
const asSheet = table => {
  const box = table.closest('.wide') ?? table, before = box.previousElementSibling;
  // The heading of Results names the baseline of its blocks.
  const title = [table.caption && (table.closest('#results')?.firstElementChild ?? null), findTitle(table),
    before?.matches('select, p.soft') ? before : null].map(wordsOf).filter(Boolean);
  const head = [...table.tHead?.rows ?? []].map(listColumns);
  const headings = (head.at(-1) ?? []).map((_, column) =>
    head.map(cells => wordsOf(cells[column])).filter(Boolean).join(': '));
  const rows = [...table.tBodies].flatMap(body => [...body.rows]).filter(row => !row.querySelector('[scope=rowgroup]'));
  const notes = [box, table.closest('.blocks')].flatMap(listNotes);
  const lines = [[title.join(': ')].map(asSheetText), headings.map(asSheetText), ...rows.map(asSheetRow),
    ...notes.map(note => [asSheetText(wordsOf(note))])];
  return lines.filter(cells => cells.some(Boolean)).map(cells => `${cells.join('\t')}\n`).join('');
};

/** Gives each table a button beside its title. @param {HTMLElement} host */
const addTableButtons = host => {
  for (const table of host.querySelectorAll('table'))
    findTitle(table)?.append(copyButton('of-table', 'Copy table for a spreadsheet', () => asSheet(table)));
};
