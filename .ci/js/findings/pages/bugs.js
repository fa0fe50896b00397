// The findings on the recommended rolling upgrade.
import { common, inTotal, minutes, most, outOf, percent, sum, tenths, whole } from '../figures.js';
import { study } from '../studies.js';
import { HARMS } from './upgrades.js';

/** @import { Fillers } from '../page.js' */
/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

/** The conditions with a bug that alters the state, and their names on the page. */
export const STATE_BUGS = {
  'unintended-change': 'Unintended change', 'start-up-bug': 'Start-up bug', 'stale-cache': 'Stale cache',
  'non-determinism': 'Non-determinism', 'platform-bug': 'Platform bug',
};
export const BUGS = [...Object.keys(STATE_BUGS), 'events-only'];
const RARE_BUGS = ['rare-change', 'rare-events'];

/** The runs in which a metric is above zero, over several conditions.
 * @param {Study} one
 * @param {string} metric
 * @param {string[]} conditions
 * @param {string} [set] All sets by default. */
export function pooled(one, metric, conditions, set) {
  const counts = conditions.map(condition => one.count(metric, set, condition));
  return { ...counts[0], value: sum(counts), total: sum(counts.map(count => count.total)) };
}

/** The runs that halted, and the runs that sealed an incorrect result, as one cell.
 * @param {Study} one
 * @param {string} [set]
 * @param {string} [condition] */
export const bothHarms = (one, set, condition) => HARMS.map(harm => whole(one.count(harm, set, condition))).join(', ');

/** The chance that a wait finds a bug in a random share of chunks.
 * @param {number} share
 * @param {number} chunks */
const chanceToFind = (share, chunks) => 1 - (1 - share) ** chunks;

/** @param {Section} s */
function recommendedPlan(s) {
  const plan = study('rolling-plan/wait-and-stop');
  s.table(['Wait after catching up', 'Operators stop', ...Object.values(STATE_BUGS), 'Events only'], () => [
    ['one-by-one', '**5 min**', '**if a result differs or a node exits**'],
    ['wait-exit', '5 min', 'if a node exits'],
    ['wait-never', '5 min', 'never'],
    ['rush-compare', 'none', 'as in the top row'],
    ['all-require', '5 min; all nodes require approvals', 'as in the top row'],
  ].map(([set, ...labels]) => [...labels, ...BUGS.map(bug => bothHarms(plan, set, bug))]));
  s.fill`out of ${plan.seeds} runs`;
  const needComparison = BUGS.filter(bug => bothHarms(plan, 'wait-exit', bug) !== bothHarms(plan, 'one-by-one', bug));
  s.claim('only to stop the events-only bug', needComparison.join() === 'events-only');
  const [halts, freshHalts] = [plan, study('rolling-plan/fresh-seeds')]
    .map(one => inTotal(pooled(one, 'halted', BUGS, 'one-by-one')));
  s.fill`it halted in ${halts} runs with a bug, and on other seeds in ${freshHalts}`;
  const diverged = pooled(plan, 'execution-nodes-diverged', BUGS, 'one-by-one');
  s.claim('does not protect the upgraded node', diverged.value === diverged.total);
  s.fill`in about ${percent(1 - chanceToFind(0.01, 375))}% of upgrades with the unintended change,
    ${percent(1 - chanceToFind(0.01, 375 - 100))}% with the stale cache, and
    ${percent(1 - chanceToFind(0.01 / 2, 375))}% with non-determinism`;
  s.given('5 min, or 375 chunks', '1% of chunks', 'over 100 finalized', '2% of chunks', 'first 20 blocks',
    'least 100 blocks');
}

/** @param {Study} one
 * @param {string} set
 * @param {string} bug */
function harmsInBold(one, set, bug) {
  const halts = one.count('halted', set, bug), seals = one.count('incorrect-seal', set, bug);
  const stalls = one.symptom('sealing-stall', set, bug);
  const harms = [halts.value > 0 ? `**${outOf(halts)}**` : outOf(halts)];
  if (seals.value > 0) harms.push(`**${whole(seals)} sealed an incorrect result**`);
  if (halts.value === 0 && stalls.value > 0) harms.push(`**sealing stalled in ${whole(stalls)}**`);
  return harms.join('; ');
}

/** @param {Section} s */
function departures(s) {
  const [together, short, long] = ['together', 'loading-2m', 'loading-20m'].map(name => study(`rolling-plan/${name}`));
  /** @param {string} label
   * @param {Study} one
   * @param {string} set */
  const row = (label, one, set) =>
    [label, ...['calm', 'unintended-change', 'events-only'].map(bug => harmsInBold(one, set, bug))];
  s.table(['Change', 'No bug', 'Unintended change', 'Events only'], () => [
    row('The first two nodes upgrade together', together, 'two-together'),
    row('The same, but all nodes require approvals', together, 'two-together-all-require'),
    row('Nodes load their state for 2 min', short, 'one-by-one'),
    row('The same, but operators compare only the results in blocks', short, 'compare-in-blocks'),
    row('Nodes load their state for 20 min', long, 'one-by-one'),
    row('The same, but operators upgrade a node every 5 min unless one has exited', long, 'by-the-clock'),
  ]);
  s.given('20 min of loading, the schedule reserves 30 min');
}

/** @param {Section} s */
function rareBugs(s) {
  const short = study('rolling-plan/rare'), long = study('rolling-plan/rare-long-wait');
  const waits = [
    { label: '375 chunks (5 min)', chunks: 375, one: short, set: 'one-by-one' },
    { label: '4,000 chunks (53 min)', chunks: 4000, one: long, set: 'long-wait' },
    { label: '375 chunks; all nodes require approvals', chunks: 375, one: short, set: 'all-require' },
  ];
  s.table(['Wait after catching up', 'Chance to find the bug', 'Unintended change in 0.1% of chunks',
    'Events-only bug in 0.1% of chunks'], () => waits.map(({ label, chunks, one, set }) =>
    [label, `${percent(chanceToFind(0.001, chunks))}%`, ...RARE_BUGS.map(bug => bothHarms(one, set, bug))]));
  s.fill`out of ${common([short.seeds, long.seeds])} runs`;
  s.fill`probability of ${percent(chanceToFind(0.001, 4000))}%`;
  s.fill`runs last ${minutes(most(short.values('run-length')))} min`;
  s.fill`long wait last ${tenths(long.fact('window').untilSeconds / 3600)} h`;
  s.fill`1.25 chunks per second. A bug in 0.01% of chunks would need a wait of ${tenths(4 / 0.0001 / 1.25 / 3600)} h`;
  s.given('4/p', 'least 5 min');
}

/** @param {Section} s */
function verifierOrder(s) {
  const order = study('rolling-plan/verifiers');
  s.table(['Bug', 'Verifiers last', 'Verifiers first'], () => [
    ['rare-change', 'Unintended change in 0.1% of chunks'],
    ['rare-events', 'Events-only bug in 0.1% of chunks'],
    ['rare-events-all-require', 'The same, but all nodes require approvals'],
  ].map(([bug, label]) => [label, ...['verifiers-last', 'verifiers-first'].map(set => bothHarms(order, set, bug))]));
  s.fill`out of ${order.seeds}`;
  s.claim(`before any execution node diverged, in all ${order.seeds} runs`,
    order.never('execution-nodes-diverged', { set: 'verifiers-first', condition: 'unintended-change' }));
  s.claim('too few to show', order.fact('outcome') === 'inconclusive');
  s.given('bug in 1% of chunks', 'wait of 5 min');
}

/** @type {Fillers} */
export const bugs = {
  'The recommended rolling upgrade': s => s.given('5 execution nodes, 4 verifiers, 4 consensus nodes'),
  'What if the release has a bug?': recommendedPlan,
  'What if operators depart from the plan?': departures,
  'What if the bug is rare?': rareBugs,
  'When should verifiers upgrade?': verifierOrder,
};
