// Which runs and which moment the Replay tab shows: its selectors, the links to it, and the address.

/**
 * @typedef {{ choices: { name: string, values: string[] }[], runs: Run[], isStored: boolean,
 *   baselines: Record<string, string> }} RunPanel
 * @typedef {{ scenario?: string | null, set: string, seed: number }} RunKey
 */

/**
 * Selects a run, at its key chapter.
 * @param {Scenario} scenario
 * @param {RunKey} run
 */
const chooseRun = (scenario, run) => Object.assign(timelineState(scenario), {
  set: run.set, seed: run.seed, scenario: run.scenario === scenario.name ? undefined : run.scenario ?? undefined,
  at: undefined, chapter: undefined, divergence: undefined, row: undefined, node: undefined, aside: undefined,
  isPlaying: false,
});

/**
 * A run as the report has it, if it does.
 * @param {Scenario} scenario
 * @param {RunKey} run
 */
const replayOf = (scenario, run) => runsOf(scenario).find(one => one.set === run.set && one.seed === run.seed
  && (one.scenario ?? scenario.name) === (run.scenario ?? scenario.name));

/**
 * Opens a run's replay, also from the overview of the file. If the report has none, it shows the command that tells the
 * run's story.
 * @param {Scenario} scenario
 * @param {RunKey} run
 * @param {string | null} event Where it opens, as `Cell.Event` in C#; by default at the key chapter.
 */
const openRun = (scenario, run, event = null) => {
  const replay = replayOf(scenario, run), moments = replay?.played?.moments ?? {};
  if (!replay) return tell('This command tells the story of such a run:', runCommand(scenario, run));
  const moment = event ? moments[event] ?? moments[event.split(':')[0]] : undefined;
  /** @type {TimelineState} */
  const state = chooseRun(scenario, run);
  state.at = moment?.at;
  if (moment && moment.chapter >= 0) state.chapter = moment.chapter;
  else if (moment?.node) Object.assign(state, { node: moment.node, row: moment.node, side: 0, aside: 'node' });
  return page.name === scenario.name ? chooseTab('Replay') : goTo(scenario.name, 'Replay');
};

/**
 * A button that opens a run.
 * @param {Scenario} scenario
 * @param {RunKey} run
 * @param {string | null} event
 * @param {Content[]} content
 */
const runButton = (scenario, run, event, content) => button(() => openRun(scenario, run, event),
  { title: replayOf(scenario, run) ? 'Replay such a run' : 'Show the command that explains such a run' }, ...content);

/**
 * The selected run if the report has it, the other sets' runs of its seed, and the one of them beside it: by default
 * the baseline, or beside the baseline a set that fares otherwise.
 * @param {RunPanel} panel
 * @param {TimelineState} state
 */
const chosenRuns = ({ runs, baselines }, state) => {
  const ofSet = runs.filter(one => one.set === state.set);
  const run = state.set === undefined ? runs[0]
    : ofSet.find(one => one.seed === state.seed && (one.scenario ?? undefined) === state.scenario);
  const others = runs.filter(one => one !== run && one.seed === run?.seed && one.scenario === run.scenario
    && one.all[0]?.states);
  const rivals = others.filter(one => baselines[one.set] === run?.set);
  const beside = state.beside === '' ? undefined
    : others.find(one => one.set === state.beside) ?? others.find(one => one.set === baselines[run?.set ?? ''])
      ?? rivals.find(one => one.harm !== run?.harm) ?? rivals.at(0) ?? others.at(0);
  return { run, others, beside, near: run ?? ofSet[0] ?? runs[0] };
};

/**
 * The selectors of the set and the seed. Another set opens on its worst run, unless the same seed has the same harm.
 * @param {RunPanel} panel
 * @param {Scenario} scenario
 */
const runSelectors = (panel, scenario) => {
  const { run, near: { place, seed } } = chosenRuns(panel, timelineState(scenario));
  /** @param {number[]} wanted */
  const seedsOf = wanted => panel.runs.filter(one => one.place.slice(0, -1).every((at, i) => at === wanted[i]));
  /** @param {Run} next */
  const go = next => {
    chooseRun(scenario, next);
    tell('', '');
  };
  const seeds = seedsOf(place).sort((a, b) => a.seed - b.seed);
  const all = [...panel.choices.slice(0, -1).map((choice, i) => selector(choice.name, choice.values, place[i], at => {
    const own = seedsOf(place.with(i, at)), worst = own.find(one => one.harm);
    go(own.find(one => one.seed === seed && (!worst || one.harm === worst.harm)) ?? worst ?? own[0]
      ?? panel.runs.find(one => one.place[i] === at) ?? panel.runs[0]);
  })), selector('seed', seeds.map(one => `seed ${one.seed} ${one.harm ?? ''}`), run ? seeds.indexOf(run) : -1,
    at => go(seeds[at]))];
  // The only condition is named too, as it is not the base case.
  const condition = all.filter(one => one.ariaLabel === 'condition');
  for (const one of [all[0], ...condition, all[all.length - 1]]) one.hidden = false;
  return all;
};

/**
 * The selector of the set that plays beside the chosen one.
 * @param {RunPanel} panel
 * @param {TimelineState} state
 */
const besideSelector = (panel, state) => {
  const { others, beside } = chosenRuns(panel, state);
  /** @param {Run} run */
  const nameOf = ({ place }) => panel.choices.slice(0, -1).flatMap(({ name, values }, i) =>
    values.length > 1 && name !== 'condition' ? [values[place[i]]] : []).join(', ');
  return selector('Second set', ['no second set', ...others.map(nameOf)],
    beside ? 1 + others.indexOf(beside) : 0, at => { state.beside = others[at - 1]?.set ?? ''; });
};

/** The selections of the Replay tab that its address has, by the way they are read. */
const replayTexts = /** @type {const} */ (['beside', 'node', 'aside', 'only', 'row']),
  replayNumbers = /** @type {const} */ (['chapter', 'side', 'speed']),
  replayObjects = /** @type {const} */ (['divergence']);

/**
 * The fields of the Replay tab's address.
 * @param {RunPanel} panel
 * @param {TimelineState} state
 * @returns {Record<string, string>}
 */
const describeReplay = (panel, state) => {
  const { set, seed, scenario } = chosenRuns(panel, state).run ?? state;
  const selections = [...replayTexts, ...replayNumbers, ...replayObjects].map(name => [name, state[name]]);
  return Object.fromEntries([['set', set], ['seed', seed], ['in', scenario], ['t', state.at], ...selections]
    .filter(([, value]) => value !== undefined && value !== null)
    .map(([name, value]) => [name, typeof value === 'string' ? value : JSON.stringify(value)]));
};

/**
 * Selects the moment that an address links to, if any.
 * @param {Scenario} scenario
 * @param {URLSearchParams} query
 */
const readReplayAddress = (scenario, query) => {
  const fields = Object.fromEntries(query), { set, seed, node } = fields;
  if (set === undefined || !/^\d+$/.test(seed)) return;
  /** @param {string} name */
  const readNumber = name => Number(fields[name]) >= 0 ? Number(fields[name]) : undefined;
  const state = chooseRun(scenario, { scenario: fields.in, set, seed: Number(seed) });
  Object.assign(state, Object.fromEntries([
    ...replayTexts.map(name => [name, fields[name]]), ...replayNumbers.map(name => [name, readNumber(name)]),
    ...replayObjects.map(name => [name, parseJson(fields[name])]),
    // A link that names only a node opens its history.
    ['aside', fields.aside ?? (node && 'node')], ['at', readNumber('t')]]));
};
