// Copies the Answer as Markdown, a table as Markdown or for a spreadsheet, or a command.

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
 * Its label is in the style sheet, so that it is no part of the text around it.
 * @param {string} kind Its class.
 * @param {string} title
 * @param {() => string} textOf
 */
const copyButton = (kind, title, textOf) => {
  const made = button(() => copyText(made, textOf()), { class: `copy ${kind}`, title, 'aria-label': title });
  return made;
};

/** Where a copy comes from. @param {Scenario} scenario */
const sourceOf = ({ name }) =>
  `Scenario ${name} of ${byId('file').textContent}, simulated by ${byId('build').textContent}.`;

/** @param {string} text */
const asMarkdownText = text => text.replace(/[\\`*_[\]<>|~&#]/g, '\\$&');

/** @param {Scenario} scenario */
const copyAnswerButton = scenario => copyButton('of-answer', 'Copy the answer with its table, as Markdown',
  () => `${scenario.markdown}${asMarkdownText(sourceOf(scenario))}\n`);

/** What spreadsheets do not keep as text: formulas, quoted fields, numbers, dates, times and truth values. */
const convertedTexts = [
  /^([=@"'#＝＠]|[+\-＋－].)/, /^(?=.*\d)[\d\s.,:/%()$€£+-]+(e[+-]?\d+|[ap]m?)?$/i, /^(true|false)$/i,
  /^(?=.*\d)[\d ./-]*(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\d ,./-]*$/i,
];

/** An apostrophe makes a spreadsheet take the rest as text. @param {string} text */
const asSheetText = text => convertedTexts.some(pattern => pattern.test(text)) ? `'${text}` : text;

/** Only a value without a unit or the mark of a bound becomes a number. @param {string} text */
const asSheetCell = text =>
  /^[+-]?(0|[1-9]\d*|[1-9]\d{0,2}(,\d{3})+)(\.\d+)?%?$/.test(text) ? text.replaceAll(',', '') : asSheetText(text);

/**
 * A table as one row of headings, its rows, and the lines above and below it. The study's size is among those.
 * @param {TableLayout} table
 * @param {Scenario} scenario
 */
const flatten = ({ caption, corner, headings, lines, notes = [] }, scenario) => {
  const rows = headings.map(row => row.flatMap(({ text, span }) => Array.from({ length: span }, () => text)));
  const width = Math.max(...lines.map(line => line.cells.length)), size = scenario.details?.table?.caption ?? '';
  const head = Array.from({ length: width }, (_, i) => rows.map(row => row[i]).filter(Boolean).join(': '));
  /** @param {string} text */
  const inOneLine = text => text.replace(/\s+/g, ' ').trim();
  return {
    above: [caption].filter(Boolean).map(inOneLine),
    head: [corner, ...head].map(inOneLine),
    body: lines.map(({ label, cells }) => [label, ...cells.map(cell => cell.text)].map(inOneLine)),
    below: [...notes, caption.startsWith(size) ? '' : `${size}.`, sourceOf(scenario)].filter(Boolean).map(inOneLine),
  };
};

/** @type {(table: ReturnType<typeof flatten>) => string} */
const asSheet = ({ above, head, body, below }) => [
  ...above.map(asSheetText), head.map(asSheetText).join('\t'),
  ...body.map(([label, ...cells]) => [asSheetText(label), ...cells.map(asSheetCell)].join('\t')),
  ...below.map(asSheetText),
].map(line => `${line}\n`).join('');

/** @type {(table: ReturnType<typeof flatten>) => string} */
const asMarkdown = ({ above, head, body, below }) => {
  /** @param {string[]} cells */
  const rowOf = cells => `| ${cells.map(asMarkdownText).join(' | ')} |`;
  const rows = [rowOf(head), `|${'---|'.repeat(head.length)}`, ...body.map(rowOf)].join('\n');
  return `${[...above.map(asMarkdownText), rows, ...below.map(asMarkdownText)].join('\n\n')}\n`;
};

/** @type {(table: TableLayout, scenario: Scenario) => HTMLElement[]} */
const copyTableButtons = (table, scenario) => [
  copyButton('of-table', 'Copy the table as Markdown', () => asMarkdown(flatten(table, scenario))),
  copyButton('for-sheet', 'Copy the table for a spreadsheet', () => asSheet(flatten(table, scenario))),
];
