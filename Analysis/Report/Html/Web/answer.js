// The Answer tab: the screen that the terminal prints, beside the main picture.

/**
 * @typedef {{ label: string, text: string }} LabelledLine
 * @typedef {{ set: string, lines: string, release: string }} Winner
 * @typedef {{ errors: string[], edit: string[], answer: string[], timeline: LabelledLine[], table: TableLayout | null,
 *   warnings: string[], absent: string, assumptions: LabelledLine[], next: LabelledLine[],
 *   winners: Winner[] }} AnswerParts `PageAnswer` in C#.
 */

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

/** The story of a single run; nothing without one. @param {LabelledLine[]} lines */
const timelineOf = lines => lines.length === 0 ? [] : [element('dl', { class: 'timeline' },
  ...lines.flatMap(({ label, text }) => [element('dt', {}, label), element('dd', {}, text)]))];

/** A command whose lines do not break within the name of an option. @param {string} text */
const commandCode = text => element('code', {},
  ...text.split(/(--[\w-]+)/).map((part, i) => i % 2 === 1 ? element('span', { class: 'whole' }, part) : part));

/** What a real network must change to run a recommended set. @param {Winner} winner */
const adoptionOf = ({ set, lines, release }) => element('section', { class: 'card adoption' },
  element('div', { class: 'table-head' }, element('h2', {}, `To adopt ${set}`),
    copyButton('', `Copy the flags of ${set}`, () => lines)),
  element('p', {}, release), element('pre', {}, lines.trimEnd()));

/**
 * A scenario's main picture.
 * @param {Scenario} scenario
 */
const mainPicture = scenario => cardsOf(scenario.main ? [scenario.main] : [], scenario);

/**
 * Draws the main picture so that it ends with the first screen, unless that leaves it too little room.
 * @param {HTMLElement} host
 * @param {() => void} draw
 * @param {HTMLElement} start The room counts from the top of this.
 * @param {number} below The height of what must fit below the picture.
 */
const fitToScreen = (host, draw, start = host, below = 0) => {
  const least = 200, room = viewHeight() - (start.getBoundingClientRect().top + scrollY) - below - 8;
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
 * @param {Scenario} scenario
 * @returns {Tab}
 */
const answerTab = scenario => {
  const { errors, edit, answer, timeline, table, warnings, absent, assumptions, next, winners } = scenario.parts;
  /** @type {(texts: string[], attributes: Attributes) => HTMLElement} */
  const paragraphs = (texts, attributes) => element('div', attributes, ...answerLines(texts));
  /** @type {(id: string, lines: LabelledLine[], contentOf: (text: string) => Content) => HTMLElement} */
  const labelled = (id, lines, contentOf) => element('div', { id }, ...lines.map(({ label, text }) =>
    element('p', {}, element('b', {}, `${label}: `), contentOf(text))));
  const pictures = mainPicture(scenario);

  /** @param {HTMLElement} host */
  const draw = host => {
    const words = element('div', { class: 'words' }, paragraphs(errors, { id: 'errors', class: 'bad' }),
      paragraphs(edit, { id: 'edit' }), paragraphs(answer, { id: 'answer' }));
    const figures = element('div', { id: 'figures' },
      element('div', { id: 'table', class: 'card' }, ...timelineOf(timeline),
        ...table ? [tableOf(table, scenario)] : []),
      paragraphs(warnings, { id: 'warnings', class: 'worse' }), paragraphs(absent ? [absent] : [], { id: 'absent' }),
      labelled('assumed', assumptions, text => text), labelled('next', next, commandCode));
    const picture = element('div', { class: 'charts main' });
    const adoption = element('div', { id: 'adoption' }, ...winners.map(adoptionOf));
    const side = element('div', { class: 'side' }, picture, adoption);
    const screen = host.appendChild(element('div', { id: 'screen' }, words, side, figures));
    // A table that is too wide for its column runs below both the Answer and the picture.
    const isBelow = [...figures.querySelectorAll('.wide')].some(isTooWide);
    screen.className = pictures.length + winners.length === 0 ? 'alone' : isBelow ? 'below-both' : '';
    if (isBelow || isNarrow()) (isNarrow() ? figures : words).append(adoption);
    layOutTables(host);
    const below = (isBelow ? figures : adoption).offsetHeight + 8;
    fitToScreen(picture, () => drawCards(picture, pictures), picture, below + byId('foot').offsetHeight);
  };
  const hasRuns = table?.lines.some(line => line.cells.some(cell => cell.run));
  const hints = [pictures[0]?.hint, hasRuns && 'An underlined cell opens such a run.'].filter(Boolean);
  return { title: 'Answer', hint: hints.join(' '), isBare: true, draw };
};
