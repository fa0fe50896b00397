// The list beside the node timeline, which leads from a divergence rate to a run, node and first wrong block.

/**
 * @typedef {{ node: string, role: string, kind: string, began: number, at: number, height: number,
 *   detected: number | null, by: string | null, repaired: number | null, group: string | null }} Divergence
 * @typedef {{ seed: number, isCounted: boolean, divergence: Divergence, realAt?: number }} ListedCase
 * @typedef {{ name: string, scenario: string, set: string, isCut: boolean, cases: ListedCase[] }} ListedArm
 * @typedef {{ from: number, until: number, withholdsStalls: boolean, arms: ListedArm[] }} DivergenceList
 * @typedef {{ arm: number, role: string | null, kind: string | null, group: string | null }} CaseFilter
 *
 * @typedef {object} TimelineState The selection in the Replay tab.
 * @property {string} [set]
 * @property {number} [seed]
 * @property {string} [scenario] Set for a run under a condition.
 * @property {string} [row] The key of the chosen row: a node's name, a role, or a strip's label.
 * @property {number} [at] The cursor, in simulated seconds; at the key chapter until it is moved.
 * @property {number} [chapter] The chosen one among simultaneous chapters.
 * @property {string} [beside] The second set; empty for none.
 * @property {string} [node] The node whose history is listed.
 * @property {number} [side] The index of the run in which that node was chosen.
 * @property {string} [aside] The list beside the timeline.
 * @property {number} [speed]
 * @property {boolean} [isPlaying]
 * @property {string} [only] The part that takes all the room: 'nodes' or 'timeline'.
 * @property {CaseFilter} [filter]
 * @property {{ node: string, at: number }} [divergence] The selected divergence.
 */

/** @param {Scenario} scenario @returns {TimelineState} */
const timelineState = scenario => scenario.state.nodes ??= {};

/** @param {number} value */
const secondsText = value => `${value < 60 ? value.toFixed(1) : Math.round(value).toLocaleString('en')} s`;

/** @type {Record<string, string>} */
const detectors = {
  checker: 'state differs from the seal', 'state-mismatch': 'protocol state mismatch',
  'leader-mismatch': 'unexpected leader',
  'chunk-fault': 'chunk fault', suppressor: 'conflicting seals',
};

/** @param {Divergence} one */
const divergenceText = one => `${one.node} diverged (${one.kind} at ${secondsText(one.began)}). `
  + `First wrong block: height ${one.height}, at ${secondsText(one.at)}. `
  + (one.detected === null ? 'Not detected by the end of the run.'
    : `Detected at ${secondsText(one.detected)} (${detectors[one.by ?? ''] ?? one.by}).`)
  + (one.repaired === null ? '' : ` Correct again at ${secondsText(one.repaired)}.`);

/**
 * @param {ListedArm} arm
 * @param {CaseFilter | undefined} filter
 */
const casesOf = (arm, filter) => arm.cases.filter(({ isCounted, divergence }) =>
  (!filter?.role || divergence.role === filter.role)
    && (!filter?.kind || (isCounted && divergence.kind === filter.kind))
    && (!filter?.group || divergence.group === filter.group));

/**
 * Selects a divergence with its run and node, and describes it in the footer.
 * @param {Scenario} scenario
 * @param {ListedArm} arm
 * @param {ListedCase} chosen
 */
const chooseCase = (scenario, arm, { seed, divergence, realAt }) => {
  const { only } = timelineState(scenario);
  Object.assign(chooseRun(scenario, { ...arm, seed }), { row: divergence.node, node: divergence.node, side: 0,
    at: divergence.at, divergence: { node: divergence.node, at: divergence.at }, aside: 'cases',
    only: only === 'nodes' ? undefined : only });
  tell(`Seed ${seed}: ${divergenceText(divergence)}`
    + (realAt ? ` These times are simulated; in real time it diverged at ${(realAt / 3600).toFixed(2)} h.` : ''),
    commandOf({ name: arm.scenario, repeat: scenario.repeat }, arm.set, 'replay', seed, null, divergence.node));
};

/**
 * Opens the node timeline on the first divergence behind a rate.
 * @param {Scenario} scenario
 * @param {CaseFilter} filter
 */
const openCases = (scenario, filter) => {
  const arm = scenario.divergences?.arms[filter.arm], [first] = arm ? casesOf(arm, filter) : [];
  if (!arm || !first) return;
  timelineState(scenario).filter = filter;
  chooseTab('Replay');
  chooseCase(scenario, arm, first);
  redraw();
  /** @type {HTMLElement | null} */ (document.querySelector('#cases [aria-current=true]'))
    ?.focus({ preventScroll: true });
};

/**
 * Lists the displayed set's divergences; empty for none.
 * @param {Scenario} scenario
 * @param {string} set
 */
const caseList = (scenario, set) => {
  const state = timelineState(scenario), arms = scenario.divergences?.arms ?? [];
  const index = arms.findIndex(one => one.set === set && one.scenario === (state.scenario ?? scenario.name));
  if (index < 0 || arms[index].cases.length === 0) return [];
  const arm = arms[index], filter = state.filter?.arm === index ? state.filter : undefined;
  const cases = casesOf(arm, filter);
  const which = [arm.name, filter?.role, filter?.kind, filter?.group].filter(Boolean).join(', ');
  /** @param {ListedCase} one */
  const isChosen = ({ seed, divergence }) =>
    seed === state.seed && divergence.node === state.divergence?.node && divergence.at === state.divergence.at;
  const showAll = () => {
    state.filter = undefined;
    redraw();
  };
  return [element('div', { id: 'cases', role: 'group', 'aria-label': 'Divergences' },
    element('h3', {}, `${cases.length} divergence${cases.length === 1 ? '' : 's'}: ${which}`),
    ...(cases.length < arm.cases.length ? [button(showAll, { class: 'link' }, `Show all ${arm.cases.length}`)] : []),
    ...(arm.isCut ? [element('span', {}, 'First seeds only; divergence-cases.csv has all.')] : []),
    ...cases.map(one => button(() => {
      chooseCase(scenario, arm, one);
      redraw();
    }, { class: 'case', 'aria-current': isChosen(one) }, `seed ${one.seed} · ${one.divergence.node}`,
    element('span', {}, `${one.divergence.kind} · first wrong block ${one.divergence.height}`))))];
};
