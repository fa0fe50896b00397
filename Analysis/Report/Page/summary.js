// A scenario's card in the overview of a file: its Answer beside its Results.

/** A confidence interval or its level, such as `(2.10-2.25)`, `(-3 to 1)`, `(1.6 or more)` or `(90% CI)`. */
const intervalPattern = / \((?:\d+% CI[^()]*|[<>+-]?\d[^();]*?(?:(?:-| to )[<>+-]?\d[^();]*| or (?:more|less)))\)/g;

/** @param {string} text */
const withoutIntervals = text => text.replace(intervalPattern, '');

/** @param {string} text */
const asSentence = text => text.endsWith('.') ? text : `${text}.`;

/** A block without intervals, margin and bars. A zero by construction keeps its mark. @param {ResultBlock} block */
const briefBlock = block => ({
  ...block,
  caption: block.title,
  rows: block.rows.map(row =>
    ({ ...row, interval: row.interval === '†' ? row.interval : '', changeInterval: '', bar: null })),
});

/**
 * Results without its intervals, bars and descriptions of sets. The caption takes the corner, if that is free.
 * @param {KeyTable} table
 * @param {Scenario} scenario
 * @returns {KeyTable}
 */
const briefTable = (table, { descriptions = {} }) => {
  const caption = withoutIntervals(table.caption);
  const notes = table.notes.filter(note => !Object.values(descriptions).some(text => note.endsWith(`: ${text}`)));
  if (table.blocks?.length) {
    return { ...table, caption: '', notes: [caption, ...notes], blocks: table.blocks.map(briefBlock) };
  }
  /** @type {(cell: KeyCell, column: number) => KeyCell} */
  const brief = (cell, column) =>
    table.columns[column].isText ? cell : { ...cell, text: withoutIntervals(cell.text) };
  return {
    ...table, notes, corner: table.corner || caption, caption: table.corner && caption,
    columns: table.columns.map(column => ({ ...column, heading: withoutIntervals(column.heading) })),
    rows: table.rows.map(row => ({ ...row, cells: row.cells.map(brief) })),
  };
};

/** The line with a scenario's name, the kinds of its problems and its replay. @param {Scenario} scenario */
const summaryFoot = scenario => {
  const found = scenario.codes?.map(code => code.replaceAll('-', ' ')) ?? scenario.failures;
  const problems = found.join(', ') || partsOf(scenario).problems?.caption;
  const parts = [
    element('span', { class: 'name' }, scenario.name),
    ...problems ? [element('span', { class: 'problems' }, `Problems: ${problems}`)] : [],
    ...runsOf(scenario).slice(0, 1).map(run => button(
      () => { addressWindow().location.hash = addressOf(scenario, run); },
      { class: 'link to-run', 'aria-label': `Replay of ${scenario.name}` }, 'Replay')),
  ];
  return element('p', { class: 'note' }, ...parts.flatMap(part => [' · ', part]).slice(1));
};

/**
 * Draws Results. A single upgrade has its nodes instead of its timeline, and a scenario without Results its chart.
 * @param {HTMLElement} figure
 * @param {Scenario} scenario
 */
const drawSummaryFigure = (figure, scenario) => {
  const { results } = partsOf(scenario), moments = isStory(scenario) ? keyMoment(scenario, stageSizes.small) : [];
  if (results && moments.length === 0) {
    const table = briefTable(results, scenario);
    const blocks = blocksOf(table.blocks);
    figure.append(...chartNotes(table.caption ? [table.caption] : []),
      blocks[0] ?? keyTableOf(scenario.name, table, scenario),
      ...chartNotes([...table.sentences, table.notes.map(asSentence).join(' ')].filter(Boolean)));
    if (blocks.length > 0) {
      layOutBlocks(figure);
      return;
    }
    // A wide table takes room from the Answer before it is narrowed.
    const { scrollWidth, clientWidth } = /** @type {HTMLElement} */ (figure.querySelector('.wide'));
    if (scrollWidth > clientWidth) figure.parentElement?.style.setProperty('--figure', `${scrollWidth + 1}px`);
    return;
  }
  for (const chart of moments.length > 0 ? moments : mainPicture(scenario).slice(0, 1)) {
    const plot = element('div', { class: 'plot', inert: '' });
    figure.append(...chartNotes([chart.heading ?? chart.title]), plot);
    chart.draw(plot);
    figure.append(...captionOf(setNotes(labelsIn(plot), [scenario])));
  }
};

/**
 * @param {HTMLElement} list
 * @param {Scenario} scenario
 */
const drawSummary = (list, scenario) => {
  const { errors, answer } = partsOf(scenario), figure = element('div', { class: 'figure' });
  const paragraphs = answerLines(scenario.parts ? answer : answer.slice(0, 1));
  const words = element('div', {},
    element('h2', {}, button(() => goTo(scenario.name), { class: 'link' }, scenario.question || scenario.name)),
    ...errors.map(text => element('p', { class: 'bad' }, text)), element('div', { class: 'said' }, ...paragraphs));
  list.append(element('li', { class: 'card' }, words, figure));
  drawSummaryFigure(figure, scenario);
  // The legend of tall blocks takes the free room under the Answer.
  const legend = figure.querySelector('.blocks ~ :last-child');
  if (legend && figure.offsetHeight - words.offsetHeight > 2 * legend.clientHeight) words.append(legend);
  const shorter = figure.offsetHeight < words.offsetHeight ? figure : words;
  shorter.append(summaryFoot(scenario));
};
