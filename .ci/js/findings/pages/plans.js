// The findings on plans that we do not recommend.
import { common, inTotal, outOf, whole } from '../figures.js';
import { study } from '../studies.js';
import { STATE_BUGS, bothHarms, pooled } from './bugs.js';
import { HARM, HARMS } from './upgrades.js';

/** @import { Fillers } from '../page.js' */
/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

const compared = study('bug-plans/plans');
const BUGS = Object.keys(STATE_BUGS);
const KINDS = ['state', 'events', 'register'];

/** @param {Section} s */
function comparison(s) {
  s.table(['Plan', ...Object.values(STATE_BUGS)], () => [
    ['guide', "HCU by Flow's guide"],
    ['drain', 'HCU with a drain'],
    ['protocol-version', '`protocol-version` (not in flow-go)'],
    ['staggered', 'Staggered: 7 waves in 4 min, without comparing results'],
    ['short-canary', 'Canaries, then a wait of 10 s'],
    ['long-canary', 'Canaries, then a wait of 5 min'],
    ['combined', 'Combined: canaries, a wait of 5 min, then 7 waves'],
  ].map(([set, label]) => [label, ...BUGS.map(bug => bothHarms(compared, set, bug))]));
  s.fill`out of ${compared.seeds} runs`;
  s.claim('Without a bug, no plan did either harm', compared.never(HARM, { condition: 'calm' }));
  /** @param {string} harm
   * @param {string[]} bugs */
  const hcusAlways = (harm, bugs) =>
    ['guide', 'drain'].map(set => pooled(compared, harm, bugs, set)).every(runs => runs.value === runs.total);
  s.claim('agree on an incorrect result', hcusAlways('incorrect-seal', ['unintended-change', 'stale-cache']));
  s.claim('disagree and halt the network', hcusAlways('halted', ['non-determinism', 'platform-bug']));
  s.claim('needs a wait of minutes', pooled(compared, HARM, BUGS, 'long-canary').value
    < pooled(compared, HARM, BUGS, 'short-canary').value);
  s.claim('still misses a bug', compared.count(HARM, 'long-canary', 'platform-bug').value > 0);
  requiredApprovals(s);
  fullSize(s);
  s.given("mainnet's 260 nodes");
}

/** @param {Section} s */
function requiredApprovals(s) {
  const verified = study('bug-plans/all-require');
  const [guide, drain] = ['guide', 'drain'].map(set => whole(verified.count('incorrect-seal', set)));
  s.fill`guide halted ${outOf(verified.count('halted', 'guide'))} runs and sealed the bug in ${guide}`;
  s.fill`sealed it in ${drain}`;
  s.claim('still does harm in every run', verified.values(HARM).every(harm => harm > 0));
}

/** @param {Section} s */
function fullSize(s) {
  const start = study('bug-plans/full-start');
  const [guide, drain] = ['guide', 'drain'].map(set => outOf(start.count('incorrect-seal', set)));
  s.fill`guide in ${guide} runs, and by a drain in ${drain}`;
  s.claim('sealed more often',
    ['drain', 'guide'].every(set => start.count(HARM, set).value > compared.count(HARM, set, 'start-up-bug').value));
}

/** @param {Section} s */
function breakingRelease(s) {
  const breaking = study('bug-plans/breaking');
  s.table(['Plan', 'Halted', 'Sealed an incorrect result', 'Either'], () => [
    ['guide', "HCU by Flow's guide"],
    ['combined-protocol-version', 'Combined, but the new rules begin despite a failed canary (not in flow-go)'],
    ['combined-when-ready', 'Combined, and a failed canary stops the new rules (not in flow-go)'],
    ['drain-all-require', 'HCU with a drain; all nodes require approvals'],
  ].map(([set, label]) => [label, ...[...HARMS, HARM].map(harm => inTotal(pooled(breaking, harm, BUGS, set)))]));
  s.claim('Expect the bug to halt the network or to be sealed', ['guide', 'drain-all-require']
    .map(set => pooled(breaking, HARM, BUGS, set)).every(harmed => harmed.value > harmed.total / 2));
  s.claim('no plan did either harm', breaking.never(HARM, { condition: 'calm' }));
  s.given('1% of chunks');
  const halting = BUGS.filter(condition => !breaking.never('halted', { set: 'combined-when-ready', condition }));
  s.claim('all under the platform bug', halting.join() === 'platform-bug');
}

/** @param {Section} s */
function otherSizes(s) {
  const oneByOne = study('bug-plans/every-node-sizes');
  const rows = [
    ['Unintended change in 0.1% of chunks', 'rare', 'change-0.1'],
    ['Non-determinism in 0.1% of chunks', 'rare', 'chance-0.1'],
    ['Stale cache in 0.1% of chunks', 'rare', 'cache-0.1'],
    ['Stale cache after 1,000 blocks', 'long-memory', 'cache-long'],
  ];
  s.table(['Bug', "HCU by Flow's guide", 'Combined', 'One by one, with a wait of 5 min'],
    () => rows.map(([label, scenario, condition]) => [
      label,
      ...['guide', 'combined'].map(set => whole(study(`bug-plans/${scenario}`).count(HARM, set, condition))),
      whole(oneByOne.count(HARM, 'one-by-one', condition)),
    ]));
  s.fill`out of ${common([oneByOne.seeds, ...rows.map(row => study(`bug-plans/${row[1]}`).seeds)])}, that halted`;
  const slowCache = { condition: 'cache-long' };
  s.claim('In every run, three of the seven', common(oneByOne.values('execution-nodes-diverged', slowCache)) === 3);
  s.given('only 5 min', 'after 1,000 blocks');
}

/** @param {Section} s */
function oldVerifiers(s) {
  const usual = study('difference/difference'), verified = study('difference/all-require');
  /** @param {string} label
   * @param {Study} one
   * @param {string} plan */
  const row = (label, one, plan) => [label, ...KINDS.map(kind => bothHarms(one, `${kind}+${plan}+0`))];
  s.table(['Verifiers', 'The bug changes the state', 'Only the emitted events', 'The registers that are read'], () => [
    row('Upgraded too', usual, 'together'),
    row('Old', usual, 'executors-only'),
    row('Old; all nodes require approvals', verified, 'executors-only'),
  ]);
  s.fill`out of ${common([usual.seeds, verified.seeds])} runs`;
  /** @param {Study} one */
  const sealedKinds = one =>
    KINDS.filter(kind => !one.never('incorrect-seal', { set: `${kind}+executors-only+0` })).join();
  s.claim('seals it anyway', sealedKinds(usual) === KINDS.join());
  s.claim('sealed even if all nodes require', sealedKinds(verified) === 'register');
  s.given('affects 2%', 'first 100 blocks');
}

/** @type {Fillers} */
export const plans = {
  'Bugs under other upgrade plans': s => s.given('7 execution nodes'),
  'How do other plans compare?': comparison,
  'What if a release that changes results has a bug?': breakingRelease,
  'Which bugs get past every plan?': otherSizes,
  'Do verifiers catch every bug?': oldVerifiers,
};
