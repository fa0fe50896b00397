// The cards in the overview of a file: each scenario's Answer above its main picture.

/** The pictures whose marks work outside their scenario's tabs. */
const selfContained = ['timecharts', 'divergencepicture', 'runpicture'];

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
 * @param {HTMLElement} figure
 * @param {Scenario} scenario
 */
const drawSummaryFigure = (figure, scenario) => {
  for (const picture of mainPicture(scenario)) {
    const plot = element('div', { class: 'plot' });
    plot.inert = !selfContained.includes(scenario.main?.kind ?? '');
    const heading = element('p', { class: 'note' }, picture.heading ?? picture.title);
    figure.append(heading, plot);
    picture.draw(plot);
    // Without the menu of conditions, the heading names the one that is drawn.
    const subject = plot.querySelector('svg')?.dataset.subject;
    if (subject) heading.append(`: ${subject}`);
  }
};

/** A scenario's card, whose figure is still empty. @param {Scenario} scenario */
const summaryCard = scenario => {
  const { errors, answer } = partsOf(scenario);
  const paragraphs = answerLines(scenario.parts ? answer : answer.slice(0, 1));
  return element('li', { class: `card of-${scenario.main?.kind}` },
    element('h2', {}, button(() => goTo(scenario.name), { class: 'link' }, scenario.question || scenario.name)),
    ...errors.map(text => element('p', { class: 'bad' }, text)), element('div', { class: 'said' }, ...paragraphs),
    summaryFoot(scenario), element('div', { class: 'figure' }));
};

/** @param {HTMLElement} card */
const figureIn = card => /** @type {HTMLElement} */ (card.querySelector('.figure'));

/**
 * Draws the cards' figures, and returns the cards of the first row whose figure leaves the screen.
 * @param {HTMLElement[]} cards
 * @param {Scenario[]} scenarios
 */
const drawFigures = (cards, scenarios) => cards.filter((card, i) => {
  const figure = figureIn(card), draw = () => drawSummaryFigure(figure, scenarios[i]);
  if (card.offsetTop === cards[0].offsetTop) {
    fitToScreen(figure, 200, draw);
    return figure.getBoundingClientRect().bottom + scrollY > innerHeight;
  }
  figure.replaceChildren();
  draw();
  return false;
});

/**
 * @param {HTMLElement} host
 * @param {Scenario[]} scenarios
 */
const drawSummaries = (host, scenarios) => {
  const cards = scenarios.map(summaryCard);
  // Pictures take the size of their card, so all cards must be in place first.
  host.append(element('ul', { class: 'scenarios' }, ...cards));
  const tall = drawFigures(cards, scenarios), firstRow = cards.filter(card => card.offsetTop === cards[0].offsetTop);
  // A long Answer is lower in a wider card. It takes room from its only neighbour, if both then fit.
  for (const share of tall.length === 1 && firstRow.length === 2 ? [58, 72, null] : []) {
    for (const card of firstRow)
      card.style.flexBasis = share === null ? '' : `calc(${card === tall[0] ? share : 100 - share}% - 5px)`;
    if (drawFigures(cards, scenarios).length === 0) break;
  }
  cards.forEach((card, i) => card.append(...captionOf(setNotes(labelsIn(figureIn(card)), [scenarios[i]]))));
};
