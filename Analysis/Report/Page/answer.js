// The Answer tab: all parts of an answer, with the texts that the terminal prints.

/**
 * @typedef {{ text: string, tone: number, run: RunKey | null }} KeyCell
 * @typedef {{ label: string, group: string, isPart: boolean, cells: KeyCell[] }} KeyRow
 * @typedef {{ caption: string, corner: string, columns: { heading: string, group: string, isText: boolean }[],
 *   rows: KeyRow[], sentences: string[], notes: string[], blocks?: ResultBlock[], title?: string | null }} KeyTable
 * @typedef {{ label: string, text: string }} LabelledLine
 * @typedef {{ errors: string[], answer: string[], results: KeyTable | null, problems: KeyTable | null,
 *   sets?: LabelledLine[], bounds?: LabelledLine[], assumptions: LabelledLine[],
 *   next: LabelledLine[] }} AnswerParts `PageAnswer` in C#.
 */

/**
 * A scenario that an earlier release left in the report has only sentences.
 * @param {Scenario} scenario
 * @returns {AnswerParts}
 */
const partsOf = ({ parts, answer, against, failures }) => parts ?? {
  errors: [], answer: [...answer, ...against ? [against] : []], results: null, assumptions: [], next: [],
  problems: failures.length === 0 ? null
    : { caption: '', corner: '', columns: [], rows: [], sentences: failures, notes: [] },
};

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
  const cellOf = ({ text, tone, run }, column) => {
    const said = withAside(text), kind = columns[column].isText ? 'words' : 'value';
    const content = run ? [runButton(scenario, run, said)] : said;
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
 * The nodes of a scenario's worst run at its key chapter; none for a run without its course.
 * @param {Scenario} scenario
 * @returns {Tab[]}
 */
const keyMoment = (scenario, sizes = stageSizes.usual) => runsOf(scenario).slice(0, 1).flatMap(run => {
  if (!run.played) return [];
  const { at, time } = run.played.chapters[run.played.opens];
  return { title: `The nodes at ${time}`, hint: '', draw: host => {
    const nodes = element('div', { class: 'nodes', inert: '' }), still = { ...run, played: undefined };
    const now = run.all.map(node => ({ ...node, states: [stateAt(node, at)] }));
    host.append(nodes, stageLegend([{ ...still, all: now }], host.clientWidth));
    drawStage(nodes, still, () => {}, sizes)(at, [], undefined);
  } };
});

/** Whether a scenario is a single run of an upgrade. @param {Scenario} scenario */
const isStory = scenario => Boolean(scenario.isOneRun && scenario.divergences);

/**
 * The picture that shows what a table cannot: the nodes of a single run, a course over time, a map or an expected
 * range. Most studies have none.
 * @param {Scenario} scenario
 */
const mainPicture = scenario => {
  const chart = /** @type {Panel & Partial<Intervals> | undefined} */ (scenario.overview?.charts[0]);
  if (isStory(scenario)) return keyMoment(scenario);
  if (!chart) return [];
  const tradeOffs = scenario.overview?.charts.filter(one => one.kind === 'tradeoff') ?? [];
  if (tradeOffs.length > 0) return pagesOf(tradeOffs, scenario);
  const facets = chart.facets?.filter(facet => (facet.band?.low || facet.band?.high) && !facet.isDifference) ?? [];
  if (facets.length > 0) return kinds[chart.kind]({ ...chart, facets }, scenario);
  const isShown = ['overlay', 'lagchart', 'changechart', 'lanes', 'map'].includes(chart.kind)
    || !scenario.parts?.results;
  return isShown ? pagesOf([chart], scenario).slice(0, 1) : [];
};

/**
 * @param {Scenario} scenario
 * @returns {Tab[]} None without an answer.
 */
const answerTab = scenario => {
  const { errors, answer, results, problems, bounds = [], assumptions, next } = partsOf(scenario);
  const { overview, ofSubject } = scenario;
  /** @type {(texts: string[], attributes: Attributes) => HTMLElement} */
  const paragraphs = (texts, attributes) => element('div', attributes, ...answerLines(texts));
  /** @param {HTMLElement} host */
  const draw = host => {
    const charts = element('div', { class: 'charts' });
    // In `watch`, the cards and the chart follow the Answer.
    const isLive = overview && scenario.parts && overview.numbers.length > 0;
    const own = ofSubject ? [ofSubject.headline, ...ofSubject.drawbacks] : [];
    host.append(paragraphs(errors, { id: 'errors', class: 'bad' }), paragraphs(answer, { id: 'answer' }),
      ...isLive ? [statsOf(overview), charts, paragraphs(own, { id: 'subject' })] : [],
      ...!isLive && isStory(scenario) ? [charts] : [],
      ...listPart('Sets', partsOf(scenario).sets ?? []),
      element('div', { class: 'tables' },
        ...tablePart('Results', results, scenario), ...tablePart('Problems', problems, scenario)),
      ...listPart('Bounds', bounds), ...isLive || isStory(scenario) ? [] : [charts],
      ...listPart('Assumptions', assumptions), ...listPart('Next', next));
    layOutTables(host);
    drawCards(charts, isLive && !scenario.divergences ? pagesOf(overview.charts, scenario) : mainPicture(scenario));
  };
  const hint = problems?.rows.some(row => row.cells.some(cell => cell.run))
    ? 'A count in Problems opens such a run.' : '';
  return scenario.parts || answer.length > 0 ? [{ title: 'Answer', hint, isBare: true, draw }] : [];
};
