// The list beside the node timeline, which leads from a set's divergences to a run, node and first wrong block.

/**
 * @typedef {{ node: string, role: string, kind: string, began: number, at: number, height: number,
 *   detected: number | null, by: string | null, repaired: number | null }} Divergence
 * @typedef {{ seed: number, divergence: Divergence, realAt?: number }} ListedCase
 * @typedef {{ name: string, scenario: string, set: string, isCut: boolean, cases: ListedCase[] }} ListedArm
 * @typedef {{ from: number, until: number, withholdsStalls: boolean, arms: ListedArm[] }} DivergenceList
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
 * Lists the displayed set's divergences; empty for none.
 * @param {Scenario} scenario
 * @param {string} set
 */
const caseList = (scenario, set) => {
  const state = timelineState(scenario), arms = scenario.divergences?.arms ?? [];
  const arm = arms.find(one => one.set === set && one.scenario === (state.scenario ?? scenario.name));
  if (!arm || arm.cases.length === 0) return [];
  const { cases } = arm;
  /** @param {ListedCase} one */
  const isChosen = ({ seed, divergence }) =>
    seed === state.seed && divergence.node === state.divergence?.node && divergence.at === state.divergence.at;
  return [element('div', { id: 'cases', role: 'group', 'aria-label': 'Divergences' },
    element('h3', {}, `${cases.length} divergence${cases.length === 1 ? '' : 's'}: ${arm.name}`),
    ...(arm.isCut ? [element('span', {}, 'First seeds only; divergence-cases.csv has all.')] : []),
    ...cases.map(one => button(() => {
      chooseCase(scenario, arm, one);
      redraw();
    }, { class: 'case', 'aria-current': isChosen(one) }, `seed ${one.seed} · ${one.divergence.node}`,
    element('span', {}, `${one.divergence.kind} · first wrong block ${one.divergence.height}`))))];
};
