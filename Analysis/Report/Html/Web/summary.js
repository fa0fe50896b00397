// The rows in the overview of a file: each scenario's Answer beside its main picture, as in its Answer tab.

/** The pictures whose marks work outside their scenario's tabs. */
const selfContained = ['timecharts', 'divergencepicture', 'runpicture'];

/** The line with a scenario's name, the kinds of its problems and its replay. @param {Scenario} scenario */
const summaryFoot = scenario => {
  const found = scenario.codes.map(code => code.replaceAll('-', ' '));
  const parts = [
    element('span', { class: 'name' }, scenario.name),
    ...found.length > 0 ? [element('span', { class: 'problems' }, `Problems: ${found.join(', ')}`)] : [],
    ...runsOf(scenario).slice(0, 1).map(run => button(() => openRun(scenario, run),
      { class: 'link to-run', 'aria-label': `Replay of ${scenario.name}` }, 'Replay')),
    copyAnswerButton(scenario),
  ];
  return element('p', { class: 'note' }, ...parts.flatMap(part => [' · ', part]).slice(1));
};

/**
 * @param {HTMLElement} list
 * @param {Scenario} scenario
 */
const drawSummary = (list, scenario) => {
  const { errors, answer } = scenario.parts, figure = element('div', { class: 'charts main figure' });
  const words = element('div', {},
    element('h2', {}, button(() => goTo(scenario.name), { class: 'link' }, scenario.question || scenario.name)),
    ...errors.map(text => element('p', { class: 'bad' }, text)),
    element('div', { class: 'said' }, ...answerLines(answer)),
    summaryFoot(scenario));
  list.append(element('li', { class: 'lead' }, words, figure));
  // Every row gets the room that the first has on the screen.
  fitToScreen(figure, () => drawCards(figure, mainPicture(scenario), [scenario]), list);
  for (const plot of figure.querySelectorAll('.plot'))
    plot.toggleAttribute('inert', !selfContained.includes(scenario.main?.kind ?? ''));
};

/**
 * @param {HTMLElement} host
 * @param {Scenario[]} scenarios
 */
const drawSummaries = (host, scenarios) => {
  const list = host.appendChild(element('ul', { class: 'scenarios' }));
  for (const scenario of scenarios) drawSummary(list, scenario);
};
