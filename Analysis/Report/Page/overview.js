// The first screen of a scenario or a file, and the tabs that hold text.

/**
 * @typedef {{ label: string, value: string, note: string, change: string, tone: number }} KeyNumber
 * @typedef {{ numbers: KeyNumber[], charts: Panel[] }} Overview
 * @typedef {{ size: string, failures: string[], sentences: string[], drawbacks: string[], notes: string[],
 *   tables: Table[] }} Details
 */

/** @param {KeyNumber} key */
const statOf = key => element('div', { class: 'stat card' }, element('p', { class: 'stat-label' }, key.label),
  element('p', {},
    element('span', { class: `stat-value ${key.value.length > 15 ? 'long' : ''}` },
      element('span', { class: key.change ? '' : toneOf(key.tone) }, key.value)),
    ...(key.change ? [' ', element('span', { class: `stat-change ${toneOf(key.tone)}` }, key.change)] : [])),
  element('p', { class: 'stat-note' }, ...unbroken(key.note)));

/**
 * The drawbacks, or without any the limits of the evidence, as far as they fit two lines.
 * @param {Scenario} scenario
 */
const calloutOf = ({ details, against }) => {
  const drawbacks = details?.drawbacks ?? (against ? [against] : []);
  const all = drawbacks.length > 0 ? drawbacks : details?.notes ?? [], told = fitting(all, 300);
  if (all.length === 0) return [];
  const sentences = told.flatMap(sentence => {
    const [, lead = '', rest] = /^([^:.]{1,60}:)?(.*)$/s.exec(sentence) ?? [];
    return [element('b', {}, lead), ...unbroken(rest), ' '];
  });
  return [element('p', { class: 'callout card', id: drawbacks.length > 0 ? 'against' : 'notes' },
    ...sentences, ...(told.length < all.length ? [detailsLink(`${all.length - told.length} more`)] : []))];
};

/**
 * @param {Overview} overview
 * @param {Scenario} scenario
 * @returns {Tab[]} The first screen, and each of its charts that may be too long for it.
 */
const overviewTabs = (overview, scenario) => {
  if (overview.numbers.length + overview.charts.length === 0) return [];
  const charts = overview.charts.map(panel => kinds[panel.kind](panel, scenario)[0]);
  return [{
    title: 'Overview', hint: charts.find(chart => chart.hint)?.hint ?? '', isBare: true,
    draw: host => {
      const row = element('div', { class: 'charts' });
      host.append(element('div', { class: 'stats' }, ...overview.numbers.map(statOf)), row, ...calloutOf(scenario));
      drawCards(row, charts.map(chart => ({ ...chart, draw: chart.drawFitted ?? chart.draw })));
    },
  }, ...charts.filter(chart => chart.drawFitted)];
};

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
    title: 'Details', heading: 'The full result', hint: '',
    draw: host => host.append(element('div', { class: 'prose' }, ...list('Failures', details.failures),
      ...list('Findings', details.sentences), ...list('Drawbacks', details.drawbacks),
      ...details.tables.flatMap(tableOf), ...list('Assumptions and limits of the evidence', details.notes))),
  };
};

/** @param {Scenario} scenario */
const tabsOf = scenario => {
  const { overview, details, beside } = scenario, order = ['software', 'lanes'];
  const panels = [...order.flatMap(kind => scenario.pictures.filter(panel => panel.kind === kind)),
    ...scenario.pictures.filter(panel => !order.includes(panel.kind)), ...(beside ? [beside] : [])];
  const tabs = [
    ...(overview ? overviewTabs(overview, scenario) : []),
    ...panels.flatMap(panel => kinds[panel.kind](panel, scenario)),
    ...(details ? [detailsTab(details)] : []),
  ];
  // A tab is known by its title.
  return tabs.map((tab, i) =>
    tabs.findIndex(other => other.title === tab.title) === i ? tab : { ...tab, title: `${tab.title} ${i + 1}` });
};

/** @param {Scenario} scenario */
const summaryOf = scenario => element('li', {},
  element('div', {},
    element('p', {}, button(() => goTo(scenario.name), { class: 'link' }, scenario.name), ' ',
      element('span', { class: 'soft' }, scenario.question)),
    element('p', { class: 'said' }, ...[...new Set(scenario.failures.map(labelOf))].flatMap(label =>
      [element('span', { class: 'tag' }, label), ' ']), ...unbroken(scenario.answer[0] ?? ''))),
  ...(scenario.overview?.numbers ?? []).map(key => element('div', {}, element('p', { class: 'soft' }, key.label),
    element('b', { class: key.change ? '' : toneOf(key.tone) }, key.value), ' ',
    element('span', { class: `whole ${toneOf(key.tone)}` }, key.change))));

/**
 * The overview of a file: what a check found, and each scenario's answer. Those with failures come first.
 * @param {Scenario[]} scenarios
 * @param {Overview | null} check
 */
const showFile = (scenarios, check) => {
  const failed = scenarios.filter(one => one.failures.length > 0), news = document.getElementById('news');
  const changed = scenarios.filter(one => one.name === document.getElementById('changes')?.dataset.opens);
  const count = `${scenarios.length} scenario${scenarios.length === 1 ? '' : 's'}`;
  showHeader(byId('file').textContent ?? '', news ? count : '', [], [news?.textContent ?? (failed.length === 0
    ? `${count}, none with a halt or a missed expectation.`
    : `${failed.length} of ${count} ${failed.length === 1 ? 'has' : 'have'} a halt or another failure.`)]);
  if (news?.className) byId('answer').classList.add('bad');
  const none = { ...scenarios[0], details: null, against: null };
  showTabs([...(check ? overviewTabs(check, none) : []), {
    title: 'Scenarios', hint: 'Click a scenario for its report.',
    draw: host => host.append(element('ul', { class: 'scenarios' },
      ...[...new Set([...changed, ...failed, ...scenarios])].map(summaryOf))),
  }]);
};
