// The tabs of a scenario, and the overview of a file.

/**
 * @typedef {{ label: string, value: string, note: string, change: string, tone: number }} KeyNumber
 * @typedef {{ numbers: KeyNumber[], symptoms?: string[], charts: Panel[], more?: Panel[] }} Overview
 * @typedef {{ sentences: string[], tables: Table[], findings?: string[], notes: string[],
 *   blocks?: ResultBlock[], caption?: string | null }} Details
 * @typedef {{ rank: number, findings: number[], isUnexpected: boolean }} Triage
 */

/** @param {KeyNumber} key */
const statOf = key => element('div', { class: 'stat card' }, element('p', { class: 'stat-label' }, key.label),
  element('p', {},
    element('span', { class: `stat-value ${key.value.length > 15 ? 'long' : ''}` },
      element('span', { class: key.change ? '' : toneOf(key.tone) }, key.value)),
    ...(key.change ? [' ', element('span', { class: `stat-change ${toneOf(key.tone)}` }, key.change)] : [])),
  element('p', { class: 'stat-note' }, ...unbroken(key.note)));

/** The cards of a check, or those beside a slider. @param {Overview} overview */
const statsOf = ({ numbers, symptoms = [] }) => element('div', { class: 'stats' }, ...numbers.map(statOf),
  ...symptoms.map(text => element('p', { class: 'symptoms bad' }, text)));

/** @type {(panels: Panel[], scenario: Scenario) => Tab[]} */
const pagesOf = (panels, scenario) => panels.flatMap(panel => kinds[panel.kind](panel, scenario));

/**
 * @param {Details} details
 * @returns {Tab}
 */
const detailsTab = details => {
  /**
   * @param {string} title
   * @param {string[]} lines
   */
  const list = (title, lines) => lines.length === 0 ? []
    : [element('h3', {}, title), element('ul', {}, ...lines.map(line => element('li', {}, line)))];
  return {
    title: 'Details', heading: 'Why it happened, and how it was computed', hint: '',
    draw: host => {
      host.append(element('div', { class: 'prose' }, ...list('The study', details.sentences),
        ...details.caption ? [element('h3', {}, details.caption)] : [],
        ...blocksOf(details.blocks), ...details.tables.flatMap(tableOf), ...list('Problems', details.findings ?? []),
        ...list('Notes', details.notes)));
      layOutBlocks(host);
    },
  };
};

/**
 * Puts the trade-offs on one page, in the place of the first.
 * @param {Tab[]} pages
 * @returns {Tab[]}
 */
const withOneTradeOff = pages => {
  const all = pages.filter(one => one.title === 'Trade-off');
  if (all.length < 2) return pages;
  /** @type {Tab} */
  const merged = { ...all[0], isBare: true,
    draw: host => drawCards(host.appendChild(element('div', { class: 'pairs' })), all) };
  return pages.filter(one => all.indexOf(one) < 1).map(one => one === all[0] ? merged : one);
};

/**
 * The pages of a scenario, in the tabs Answer, Charts, Replay and Details.
 * @param {Scenario} scenario
 */
const tabsOf = scenario => {
  const { overview, details, beside, pictures } = scenario;
  const runs = pictures.filter(one => one.kind === 'software');
  const sliders = pictures.filter(one => one.kind.endsWith('sliders'));
  const charts = new Set([...sliders, ...overview?.charts ?? [], ...pictures.filter(one => !runs.includes(one))]);
  /** @type {(group: string, pages: Tab[]) => Tab[]} */
  const grouped = (group, pages) => pages.map(tab => ({ ...tab, group }));
  const tabs = [
    ...answerTab(scenario), ...grouped('Charts', withOneTradeOff(pagesOf([...charts], scenario))),
    ...pagesOf(runs, scenario),
    ...grouped('Details', [...details ? [detailsTab(details)] : [], ...pagesOf(beside ? [beside] : [], scenario)]),
  ];
  // Titles identify pages, so make them unique.
  return tabs.map((tab, i) =>
    tabs.findIndex(other => other.title === tab.title) === i ? tab : { ...tab, title: `${tab.title} ${i + 1}` });
};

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
const runsOf = scenario => scenario.pictures.flatMap(one =>
  one.kind === 'software' ? /** @type {Panel & RunPanel} */ (one).runs : []);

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
  const none = { ...scenarios[0], pictures: [], descriptions: {}, values: {} };
  /** @type {Tab[]} */
  const first = !check || check.numbers.length + check.charts.length === 0 ? [] : [{
    title: 'Overview', hint: '', isBare: true,
    draw: host => {
      const row = element('div', { class: 'charts' });
      host.append(statsOf(check), row);
      drawCards(row, pagesOf(check.charts, none));
    },
  }];
  showTabs([...first, ...pagesOf(check?.more ?? [], none), {
    title: 'Scenarios', hint: '', isBare: true,
    draw: host => drawSummaries(host, [...new Set([...changed, ...unexpected, ...scenarios])]),
  }]);
};
