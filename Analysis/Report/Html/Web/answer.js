// The Answer tab: all parts of an answer, with the texts that the terminal prints.

/**
 * @typedef {{ text: string, tone: number, run: RunKey | null, event: string | null }} KeyCell
 * @typedef {{ label: string, group: string, isPart: boolean, cells: KeyCell[] }} KeyRow
 * @typedef {{ caption: string, corner: string, columns: { heading: string, group: string, isText: boolean }[],
 *   rows: KeyRow[], sentences: string[], notes: string[], blocks?: ResultBlock[], title?: string | null }} KeyTable
 * @typedef {{ label: string, text: string }} LabelledLine
 * @typedef {{ errors: string[], answer: string[], results: KeyTable | null, problems: KeyTable | null,
 *   sets?: LabelledLine[], bounds?: LabelledLine[], assumptions: LabelledLine[],
 *   next: LabelledLine[] }} AnswerParts `PageAnswer` in C#.
 */

/**
 * A text whose closing interval, remark or code is set in small type. Short parts do not wrap.
 * @param {string} text
 */
const withAside = text => {
  const [, main = text, aside] = /^(.+) (\([^()]+\)|\[[\w-]+\])$/.exec(text) ?? [];
  /** @param {string} part */
  const style = part => ({ class: part.length <= 24 ? 'whole' : '' });
  return [element('span', style(main), main), ...aside ? [' ', element('small', style(aside), aside)] : []];
};

/**
 * The lines of an Answer. An indented one is an item of a list.
 * @param {string[]} lines
 */
const answerLines = lines => {
  /** @type {HTMLElement[]} */
  const made = [];
  for (const line of lines) {
    const words = unbroken(line.trimStart()), last = made.at(-1);
    if (!line.startsWith('  ')) made.push(element('p', {}, ...words));
    else if (last?.tagName === 'UL') last.append(element('li', {}, ...words));
    else made.push(element('ul', {}, element('li', {}, ...words)));
  }
  return made;
};

/**
 * Splits rows or columns into runs of neighbours with the same group.
 * @template {{ group: string }} T
 * @param {T[]} all
 */
const inGroups = all => {
  const starts = [...all.keys()].filter(i => all[i].group !== all[i - 1]?.group);
  return starts.map((start, i) => all.slice(start, starts[i + 1]));
};

/** The rows of a table's headings. @param {KeyTable} table */
const headingsOf = ({ corner, columns }) => {
  /** @type {(text: string, attributes: Attributes) => HTMLElement} */
  const heading = (text, attributes) =>
    text ? element('th', { scope: 'col', ...attributes }, text) : element('td', attributes);
  const groups = inGroups(columns).map(same => {
    const made = heading(same[0].group, { colspan: same.length, class: same[0].group && 'group' });
    made.style.gridColumn = `span ${same.length}`;
    return made;
  });
  return [element('tr', {}, element('td'), ...groups), element('tr', {}, heading(corner, {}),
    ...columns.map(one => heading(one.heading, { class: one.isText ? 'words' : '' })))].filter(row => row.textContent);
};

/**
 * @param {string} name
 * @param {KeyTable} table
 * @param {Scenario} scenario
 */
const keyTableOf = (name, table, scenario) => {
  const { columns, rows } = table;
  /** @type {(cell: KeyCell, column: number) => HTMLElement} */
  const cellOf = ({ text, tone, run, event }, column) => {
    const said = withAside(text), kind = columns[column].isText ? 'words' : 'value';
    const content = run ? [runButton(scenario, run, event, said)] : said;
    return element('td', { class: `${kind} ${toneOf(tone)}` }, ...content);
  };
  const bodies = inGroups(rows).map(same => element('tbody', {},
    ...same[0].group
      ? [element('tr', {}, element('th', { scope: 'rowgroup', colspan: columns.length + 1 }, same[0].group))] : [],
    ...same.map(({ label, isPart, cells }) => element('tr', { class: isPart ? 'part' : '' },
      label ? element('th', { scope: 'row' }, ...withAside(label)) : element('td'), ...cells.map(cellOf)))));
  const made = element('table', { class: 'key', 'aria-label': name },
    element('thead', {}, ...headingsOf(table)), ...bodies);
  made.style.setProperty('--columns', String(columns.length));
  return element('div', { class: 'wide' }, made);
};

/**
 * Narrows each table until it fits: labels go above their cells, the type shrinks, and headings turn upright.
 * @param {HTMLElement} host
 */
const layOutTables = host => {
  for (const box of host.querySelectorAll('.wide')) {
    for (const step of ['stacked', 'tight', 'turned']) box.classList.toggle(step, box.scrollWidth > box.clientWidth);
    if (box.scrollWidth > box.clientWidth) box.setAttribute('tabindex', '0');
  }
  layOutBlocks(host);
};

/**
 * Results or Problems; nothing without a table.
 * @param {string} name
 * @param {KeyTable | null} table
 * @param {Scenario} scenario
 */
const tablePart = (name, table, scenario) => !table ? [] : [
  element('section', { id: name.toLowerCase(), class: 'card' },
    element('h2', {}, table.title ?? name, ' ', element('small', {}, table.caption)),
    ...blocksOf(table.blocks), ...table.rows.length > 0 ? [keyTableOf(name, table, scenario)] : [],
    ...table.sentences.map(text => element('p', { class: 'sentence' }, ...withAside(text))),
    ...table.notes.map(text => element('p', { class: 'note' }, text)))];

/**
 * Sets, Bounds, Assumptions or Next; nothing without lines.
 * @param {string} name
 * @param {LabelledLine[]} lines
 */
const listPart = (name, lines) => lines.length === 0 ? [] : [
  element('section', { id: name.toLowerCase(), class: 'card' }, element('h2', {}, name),
    element('dl', {}, ...lines.flatMap(({ label, text }) => [element('dt', {}, label), element('dd', {}, text)])))];

/**
 * A scenario's main picture.
 * @param {Scenario} scenario
 */
const mainPicture = scenario => pagesOf(scenario.main ? [scenario.main] : [], scenario).slice(0, 1);

/**
 * Draws the main picture so that it ends with the first screen, unless that leaves it too little room.
 * @param {HTMLElement} host
 * @param {() => void} draw
 * @param {HTMLElement} start The room counts from the top of this.
 */
const fitToScreen = (host, draw, start = host) => {
  const least = 230, room = viewHeight() - (start.getBoundingClientRect().top + scrollY) - 8;
  /** @param {number} height */
  const drawAt = height => {
    host.style.setProperty('--room', `${Math.max(least, Math.floor(height))}px`);
    host.replaceChildren();
    draw();
  };
  // A phone scrolls anyway.
  if (isNarrow()) {
    drawAt(340);
    return;
  }
  const wanted = Math.min(room - 20, Math.max(480, 0.8 * host.clientWidth));
  drawAt(wanted);
  // A picture's heading and caption are measured only once it is drawn.
  if (host.offsetHeight > room) drawAt(wanted - (host.offsetHeight - room));
};

/**
 * Draws the picture, and fills the column beside it with the parts that follow the Answer, for as long as they fit. If
 * Results are too wide for it, a short Answer stands above the picture instead.
 * @param {HTMLElement} host
 * @param {HTMLElement} lead
 * @param {HTMLElement} words The column.
 * @param {() => number} drawPicture Returns the bottom of the picture.
 */
const arrangeLead = (host, lead, words, drawPicture) => {
  const sections = [...host.querySelectorAll('section')], places = sections.map(one => one.parentElement);
  /** @param {HTMLElement} section */
  const fits = section => {
    words.append(section);
    layOutTables(section);
    const narrowed = [...section.querySelectorAll('.narrow, .stacked')];
    for (const one of narrowed) one.classList.remove('narrow', 'stacked', 'tight', 'turned');
    return narrowed.length === 0;
  };
  /** Undoes the move of the last parts, from an index on. @param {number} first */
  const putBack = first => sections.slice(first).forEach((section, i) => {
    const place = places[first + i];
    if (section.id === 'sets') lead.after(section);
    else place?.append(section);
  });

  const results = sections.findIndex(one => one.id === 'results');
  if (results >= 0 && !fits(sections[results])) lead.classList.add('even');
  const hasRoom = results < 0 || fits(sections[results]);
  putBack(0);
  if (!hasRoom) {
    lead.classList.replace('even', 'above');
    if (words.offsetHeight > 0.3 * viewHeight()) lead.classList.remove('above');
  }
  const bottom = drawPicture();
  if (lead.classList.contains('above')) return;
  const isFull = () => words.getBoundingClientRect().bottom > bottom - 50;
  const end = sections.findIndex(section => isFull() || !fits(section));
  if (end >= 0) putBack(end);
};

/**
 * @param {Scenario} scenario
 * @returns {Tab[]} None without an answer.
 */
const answerTab = scenario => {
  const { errors, answer, results, problems, sets = [], bounds = [], assumptions, next } = scenario.parts;
  const { overview, ofSubject } = scenario;
  /** @type {(texts: string[], attributes: Attributes) => HTMLElement} */
  const paragraphs = (texts, attributes) => element('div', attributes, ...answerLines(texts));
  const pictures = mainPicture(scenario);
  /** @param {HTMLElement} host */
  const draw = host => {
    // In `watch`, the cards and the picture follow the Answer, at full width.
    const isLive = overview && overview.numbers.length > 0;
    const own = ofSubject ? [ofSubject.headline, ...ofSubject.drawbacks] : [];
    const subject = paragraphs(own, { id: 'subject' }), ofAll = paragraphs(answer, { id: 'answer' });
    // What an edit did comes before the Answer about all sets.
    const leads = ofSubject?.leads === true;
    const words = element('div', { class: 'said-first' }, paragraphs(errors, { id: 'errors', class: 'bad' }),
      leads ? subject : ofAll, ...isLive ? [statsOf(overview)] : [],
      ...leads ? [element('h2', {}, 'All sets'), ofAll] : []);
    const picture = element('div', { class: 'charts main' }), isBeside = pictures.length > 0 && !frameElement;
    const lead = element('div', { class: isBeside ? 'lead' : 'lead above' }, words, picture);
    host.append(lead, ...isLive && !leads ? [subject] : [], ...listPart('Sets', sets),
      element('div', { class: 'tables' },
        ...tablePart('Results', results, scenario), ...tablePart('Problems', problems, scenario)),
      ...listPart('Bounds', bounds), ...listPart('Assumptions', assumptions), ...listPart('Next', next));
    const drawPicture = () => {
      fitToScreen(picture, () => drawCards(picture, pictures));
      return picture.getBoundingClientRect().bottom;
    };
    // A long Answer would push them off the first screen, so only its first line precedes them.
    const textHeight = ofAll.offsetHeight + (leads ? subject.offsetHeight : 0);
    if (isLive && frameElement) lead.classList.toggle('split', textHeight > (leads ? 0.25 : 0.4) * innerHeight);
    if (isBeside && !isNarrow()) arrangeLead(host, lead, words, drawPicture);
    else drawPicture();
    layOutTables(host);
  };
  const hint = problems?.rows.some(row => row.cells.some(cell => cell.run))
    ? 'A cell of "What happened" opens such a run at that event.' : '';
  const hints = [pictures[0]?.hint, hint].filter(Boolean).join(' ');
  return errors.length + answer.length > 0 ? [{ title: 'Answer', hint: hints, isBare: true, draw }] : [];
};
