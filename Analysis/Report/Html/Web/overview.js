// The tabs of a scenario, and the overview of a file.

/**
 * @typedef {{ label: string, value: string, note: string, change: string, tone: number }} KeyNumber
 * @typedef {{ numbers: KeyNumber[], charts: Panel[], more: Panel[] }} Overview
 * @typedef {{ sentences: string[], timeline: LabelledLine[], table: TableLayout | null, tables: PlainTable[],
 *   findings: string[], notes: string[] }} Details
 * @typedef {{ rank: number, findings: number[], isUnexpected: boolean }} Triage
 */

/** @param {KeyNumber} key */
const statOf = key => element('div', { class: 'stat card' }, element('p', { class: 'stat-label' }, key.label),
  element('p', {},
    element('span', { class: `stat-value ${key.value.length > 15 ? 'long' : ''}` },
      element('span', { class: key.change ? '' : toneOf(key.tone) }, key.value)),
    ...(key.change ? [' ', element('span', { class: `stat-change ${toneOf(key.tone)}` }, key.change)] : [])),
  element('p', { class: 'stat-note' }, ...unbroken(key.note)));

/** @type {(panels: Panel[], scenario: Scenario) => Tab[]} */
const cardsOf = (panels, scenario) => panels.flatMap(panel => kinds[panel.kind](panel, scenario));

/** @type {(details: Details, scenario: Scenario) => Tab} */
const detailsTab = ({ sentences, timeline, table, tables, findings, notes }, scenario) => {
  /** @type {(title: string, lines: string[]) => HTMLElement[]} */
  const list = (title, lines) => lines.length === 0 ? []
    : [element('h3', {}, title), element('ul', {}, ...lines.map(line => element('li', {}, line)))];
  return {
    title: 'Details', heading: 'Why it happened, and how it was computed', hint: '',
    draw: host => {
      host.append(element('div', { class: 'prose' }, ...list('The study', sentences), ...timelineOf(timeline),
        ...[...table ? [table] : [], ...tables.map(layoutOf)].map(one => tableOf(one, scenario)),
        ...list('Problems', findings), ...list('Notes', notes)));
      layOutTables(host);
    },
  };
};

/**
 * A page of the Charts tab. Several charts stand in pairs, except those with controls of their own.
 * @type {(page: Scenario['pages'][number], scenario: Scenario) => Tab}
 */
const chartsTab = ({ title, charts }, scenario) => {
  const all = cardsOf(charts, scenario), cards = all.filter(one => !one.isBare);
  /** @param {HTMLElement} host */
  const draw = host => {
    for (const one of all) if (one.isBare) one.draw(host);
    drawCards(all.length > 1 ? host.appendChild(element('div', { class: 'pairs' })) : host, cards);
  };
  return { title, group: 'Charts', hint: all[0].hint, isBare: true, draw };
};

/**
 * The pages of a scenario, in the tabs Answer, Charts, Replay and Details.
 * @param {Scenario} scenario
 */
const tabsOf = scenario => [
  answerTab(scenario), ...scenario.pages.map(one => chartsTab(one, scenario)),
  ...scenario.replay ? [replayTab(scenario.replay, scenario)] : [],
  ...scenario.details ? [detailsTab(scenario.details, scenario)] : [],
];

/** The sentence opening for each `Concern` in C#, except `Other`. */
const findingLeads = ['A check failed in', 'The network had symptoms in',
  'Nodes diverged in', 'Nodes ran the wrong rules without diverging in'];

/**
 * A sentence for each finding of a file, most severe first. They lead only if one is unexpected.
 * @param {Scenario[]} scenarios
 * @param {string} count All of them, in words.
 */
const findingsOf = (scenarios, count) => {
  const all = findingLeads.flatMap((lead, finding) => {
    const names = scenarios.filter(one => one.triage.findings.includes(finding)).map(one => one.name);
    return names.length === 0 ? []
      : [`${lead} ${names.length} of ${count}${names.length > 3 ? '' : `: ${names.join(', ')}`}.`];
  });
  const unexpected = scenarios.filter(one => one.triage.isUnexpected).length;
  if (unexpected === 0) return [`Answers to ${scenarios.length} questions`, ...all, 'No check failed.'];
  return all.length > 0 ? all : [`${unexpected} of ${count} with a warning.`];
};

/** @param {Scenario} scenario */
const runsOf = scenario => scenario.replay?.runs ?? [];

/**
 * The overview of a file: what a check found, and each scenario's answer. Unexpected findings come first, most severe
 * at the top. The other scenarios keep the order of the file.
 * @param {Scenario[]} scenarios
 * @param {Overview | null} check
 */
const showFile = (scenarios, check) => {
  const unexpected = scenarios.filter(one => one.triage.isUnexpected)
    .sort((one, other) => one.triage.rank - other.triage.rank);
  const news = document.getElementById('news');
  const changed = scenarios.filter(one => one.name === document.getElementById('changes')?.dataset.opens);
  const count = `${scenarios.length} scenario${scenarios.length === 1 ? '' : 's'}`;
  const [title, ...findings] = news ? [news.textContent ?? ''] : findingsOf(scenarios, count);
  showHeader(title, findings, news ? news.className !== '' : unexpected.length > 0);
  const none = { ...scenarios[0], replay: null, descriptions: {} };
  /** @type {Tab[]} */
  const first = !check || check.numbers.length + check.charts.length === 0 ? [] : [{
    title: 'Overview', hint: '', isBare: true,
    draw: host => {
      const row = element('div', { class: 'charts' });
      host.append(element('div', { class: 'stats' }, ...check.numbers.map(statOf)), row);
      drawCards(row, cardsOf(check.charts, none));
    },
  }];
  showTabs([...first, ...cardsOf(check?.more ?? [], none), {
    title: 'Scenarios', hint: '', isBare: true,
    draw: host => drawSummaries(host, [...new Set([...changed, ...unexpected, ...scenarios])]),
  }]);
};
