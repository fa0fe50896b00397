// The first screen of a scenario or a file, and the tabs that hold text.

/**
 * @typedef {{ label: string, value: string, note: string, change: string, tone: number }} KeyNumber
 * @typedef {{ numbers: KeyNumber[], card?: Panel | null, charts: Panel[], more?: Panel[] }} Overview
 * @typedef {{ size: string, failures: string[], sentences: string[], drawbacks: string[], notes: string[],
 *   commands?: string[], tables: Table[] }} Details
 * @typedef {{ rank: number, findings: number[], labels: { text: string, severity: number }[],
 *   isUnexpected?: boolean }} Triage
 */

/** @param {KeyNumber} key */
const statOf = key => element('div', { class: 'stat card' }, element('p', { class: 'stat-label' }, key.label),
  element('p', {},
    element('span', { class: `stat-value ${key.value.length > 15 ? 'long' : ''}` },
      element('span', { class: key.change ? '' : toneOf(key.tone) }, key.value)),
    ...(key.change ? [' ', element('span', { class: `stat-change ${toneOf(key.tone)}` }, key.change)] : [])),
  element('p', { class: 'stat-note' }, ...unbroken(key.note)));

/**
 * The drawbacks, or else the caveats, truncated to two lines.
 * @param {Scenario} scenario
 */
const calloutOf = ({ details, against, ofSubject }) => {
  const drawbacks = ofSubject?.drawbacks ?? details?.drawbacks ?? (against ? [against] : []);
  const notes = ofSubject ? [ofSubject.evidence] : details?.notes ?? [];
  const all = drawbacks.length > 0 ? drawbacks : notes, told = fitting(all, 300);
  if (all.length === 0) return [];
  return [element('p', { class: 'callout card', id: drawbacks.length > 0 ? 'against' : 'notes' },
    ...unbroken(`${told.join(' ')} `),
    ...(told.length < all.length ? [detailsLink(`${all.length - told.length} more`)] : []))];
};

/**
 * @param {Overview} overview
 * @param {Scenario} scenario
 * @returns {Tab[]} The first screen, and each of its charts that may be too long for it.
 */
const overviewTabs = (overview, scenario) => {
  if (overview.numbers.length + overview.charts.length === 0) return [];
  const charts = overview.charts.length === 0 ? keyMoment(scenario)
    : overview.charts.map(panel => kinds[panel.kind](panel, scenario)[0]);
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
    draw: host => host.append(element('div', { class: 'prose' }, ...list('Warnings', details.failures),
      ...list('Answer', details.sentences), ...list('Drawbacks', details.drawbacks),
      ...details.tables.flatMap(tableOf), ...list('Commands', details.commands ?? []),
      ...list('Assumptions and limits of the evidence', details.notes))),
  };
};

/**
 * Puts pages under one tab. A single page is its own tab.
 * @param {string} group
 * @param {Tab[]} tabs
 */
const grouped = (group, tabs) => tabs.length < 2 ? tabs : tabs.map(tab => ({ ...tab, group }));

/**
 * The pages of a scenario, in at most five tabs.
 * @param {Scenario} scenario
 */
const tabsOf = scenario => {
  const { overview, details, beside, pictures } = scenario;
  const [sliders, run, overTime] = [['sliders', 'chancesliders'], ['software'], ['lanes', 'controller']];
  /** @param {Panel[]} panels */
  const pagesOf = panels => panels.flatMap(panel => kinds[panel.kind](panel, scenario));
  /** @param {string[]} wanted */
  const ofKinds = wanted => pagesOf(wanted.flatMap(kind => pictures.filter(panel => panel.kind === kind)));
  const first = overview ? overviewTabs(overview, scenario) : [], explored = ofKinds(sliders);
  const others = pagesOf(pictures.filter(panel => ![...sliders, ...run, ...overTime].includes(panel.kind)));
  const tabs = [
    ...first.slice(0, 1),
    ...grouped(explored.length > 0 ? 'Explore' : 'Charts', [...explored, ...first.slice(1), ...others]),
    ...ofKinds(run), ...grouped('Over time', ofKinds(overTime)),
    ...grouped('Details', [...details ? [detailsTab(details)] : [], ...pagesOf(beside ? [beside] : [])]),
  ];
  // Titles identify pages, so make them unique.
  return tabs.map((tab, i) =>
    tabs.findIndex(other => other.title === tab.title) === i ? tab : { ...tab, title: `${tab.title} ${i + 1}` });
};

/** The sentence opening for each `Concern` in C#, except `Other`. */
const findingLeads = ['A check failed in', 'The network had symptoms in',
  'Nodes diverged in', 'Nodes ran the wrong rules without diverging in'];
const failure = 0, exposure = 3;

/**
 * A scenario that an earlier release left in the report has no triage.
 * @param {Scenario} scenario
 * @returns {Triage}
 */
const triageOf = ({ triage, failures }) => triage ?? {
  rank: failures.length > 0 ? -1 : 0, findings: [],
  labels: failures.length > 0 ? [{ text: 'warning', severity: failure }] : [],
};

/** @param {Scenario} scenario */
const isUnexpected = scenario => {
  const triage = triageOf(scenario);
  return triage.isUnexpected ?? triage.labels.some(label => label.severity === failure);
};

/**
 * A sentence for each finding of a file, most severe first. They lead only if one is unexpected.
 * @param {Scenario[]} scenarios
 * @param {string} count All of them, in words.
 */
const findingsOf = (scenarios, count) => {
  const all = findingLeads.flatMap((lead, finding) => {
    const names = scenarios.filter(one => triageOf(one).findings.includes(finding)).map(one => one.name);
    return names.length === 0 ? []
      : [`${lead} ${names.length} of ${count}${names.length > 3 ? '' : `: ${names.join(', ')}`}.`];
  });
  const unexpected = scenarios.filter(isUnexpected).length;
  if (unexpected === 0) return [`Answers to ${scenarios.length} questions`, ...all, 'No check failed.'];
  return all.length > 0 ? all : [`${unexpected} of ${count} with a warning.`];
};

/** @param {Scenario} scenario */
const runsOf = scenario => scenario.pictures.flatMap(one =>
  one.kind === 'software' ? /** @type {Panel & RunPanel} */ (one).runs : []);

/**
 * The nodes of a scenario's worst run at its key chapter; none for a run without its course.
 * @param {Scenario} scenario
 * @returns {Tab[]}
 */
const keyMoment = scenario => runsOf(scenario).slice(0, 1).flatMap(run => {
  if (!run.played) return [];
  const { at, time, text } = run.played.chapters[run.played.opens];
  return { title: `At ${time}`, heading: `Seed ${run.seed}, at ${time}: ${text}`, hint: '', draw: host => {
    const nodes = element('div', { class: 'nodes' }), still = { ...run, played: undefined };
    const now = run.all.map(node => ({ ...node, states: [stateAt(node, at)] }));
    host.classList.add('moment');
    host.append(nodes, stageLegend([{ ...still, all: now }], host.clientWidth));
    drawStage(nodes, still, () => {})(at, [], undefined);
  } };
});

/**
 * A scenario's one chart. A single run with a harm is drawn as its nodes, below the run's own headline.
 * @param {Scenario} scenario
 * @returns {Tab & { answer?: string } | undefined}
 */
const cardChartOf = scenario => {
  const panel = scenario.overview?.card ?? scenario.overview?.charts[0], [run] = runsOf(scenario);
  const [moment] = keyMoment(scenario).map(tab => ({ ...tab, heading: tab.title }));
  if (!run?.played || !run.harm || !scenario.isOneRun) return panel ? kinds[panel.kind](panel, scenario)[0] : moment;
  return { ...moment, answer: run.played.headline + (run.isInFlowGo === false ? ' (not in flow-go)' : '') };
};

/**
 * A scenario's answer above its chart. `draw` needs the finished layout.
 * @param {Scenario} scenario
 */
const cardOf = scenario => {
  const runs = runsOf(scenario), chart = cardChartOf(scenario), plot = element('div', { class: 'plot', inert: '' });
  const figure = element('div', { class: 'figure' }, element('p', { class: 'soft' }, chart?.heading ?? ''), plot);
  figure.addEventListener('click', () => goTo(scenario.name));
  const tags = triageOf(scenario).labels.map(({ text, severity }) =>
    element('span', { class: severity < exposure ? 'tag' : 'tag minor' }, text));
  // The tags name the other symptoms.
  const said = scenario.conclusion ? `${scenario.warnings?.symptoms?.[0]} ${scenario.conclusion}`
    : scenario.answer[0] ?? '';
  const more = [...tags.slice(1), ...scenario.answer.slice(1), ...scenario.against ? [scenario.against] : []];
  const hidden = [tags.length > 1 && `+${tags.length - 1}`, scenario.against && 'drawbacks'].filter(Boolean).join(', ')
    || 'notes';
  const card = element('li', { class: 'card' },
    element('div', {},
      element('p', { class: 'card-head' }, button(() => goTo(scenario.name), { class: 'link name' }, scenario.name),
        ...runs.slice(0, 1).map(run => button(() => { addressWindow().location.hash = addressOf(scenario, run); },
          { class: 'to-run', 'aria-label': `Run tab of ${scenario.name}` }, '▶ Run'))),
      element('p', { class: 'soft' }, scenario.question),
      element('p', { class: 'said' }, ...unbroken(chart?.answer ?? said))),
    figure,
    more.length === 0 ? element('p', { class: 'card-foot' }, ...tags) : element('details', { class: 'card-foot' },
      element('summary', {}, ...tags.slice(0, 1), ` ${hidden}`), ...more.map(one => element('p', {}, one))));
  return { card, draw: () => {
    (chart?.drawFitted ?? chart?.draw)?.(plot);
    // The chart took its size from the figure, which now takes the chart's.
    figure.classList.toggle('drawn', !plot.querySelector('.nodes'));
    figure.append(...captionOf(setNotes(`${chart?.heading}\n${labelsIn(plot)}`, [scenario])));
  } };
};

/**
 * The overview of a file: what a check found, and each scenario's answer. Unexpected findings come first, most severe
 * at the top. The other scenarios keep the order of the file.
 * @param {Scenario[]} scenarios
 * @param {Overview | null} check
 */
const showFile = (scenarios, check) => {
  const unexpected = scenarios.filter(isUnexpected).sort((one, other) => triageOf(one).rank - triageOf(other).rank);
  const news = document.getElementById('news');
  const changed = scenarios.filter(one => one.name === document.getElementById('changes')?.dataset.opens);
  const count = `${scenarios.length} scenario${scenarios.length === 1 ? '' : 's'}`;
  showHeader(byId('file').textContent ?? '', news ? count : '', { errors: [], first: [], more: 0 },
    news ? [news.textContent ?? ''] : findingsOf(scenarios, count));
  if (news ? news.className : unexpected.length > 0) byId('answer').classList.add('bad');
  const none = { ...scenarios[0], pictures: [], details: null, against: null, descriptions: {}, values: {} };
  const more = (check?.more ?? []).flatMap(panel => kinds[panel.kind](panel, none));
  showTabs([...(check ? overviewTabs(check, none) : []), ...more, {
    title: 'Scenarios', hint: '', isBare: true,
    draw: host => {
      const cards = [...new Set([...changed, ...unexpected, ...scenarios])].map(cardOf);
      host.append(element('ul', { class: 'scenarios plot' }, ...cards.map(one => one.card)));
      for (const one of cards) one.draw();
    },
  }]);
};
