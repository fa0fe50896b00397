// The findings on plans that we do not recommend.
import { common, inTotal, mean, minutes, most, outOf, percent, unseenRisk, whole } from '../figures.js';
import { study } from '../studies.js';
import { STATE_BUGS, pooled } from './bugs.js';
import { HARM, HARMS, UNVERIFIED } from './upgrades.js';

/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

const compared = study('bug-plans/plans'), fresh = study('bug-plans/fresh-seeds');
const BUGS = Object.keys(STATE_BUGS);
const HARM_NAMES = ['Runs that halted', 'Runs with an incorrect seal'];

/** Both harms of a plan under a bug, from the largest sample.
 * @param {string} set
 * @param {string} bug */
function countsOf(set, bug) {
  if (set === 'guide' && bug === 'unintended-change') {
    return HARMS.map(harm => outOf(fresh.count(harm, set))).join(', ');
  }
  return HARMS.map(harm => whole(compared.count(harm, set, bug))).join(', ');
}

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
  ].map(([set, label]) => [label, ...BUGS.map(bug => countsOf(set, bug))]));
  s.fill`out of ${compared.seeds} runs`;
  s.fill`With only ${compared.seeds} runs, a count of 0 means that the true risk could still be up to
    ${percent(unseenRisk(compared.seeds))}%`;
  s.claim('Without a bug, no plan halted', compared.never(HARM, { condition: 'calm' }));
  s.fill`unintended change in ${outOf(compared.count('incorrect-seal', 'drain', 'unintended-change'))} runs`;
  moreSeeds(s);
  unverifiedSealing(s);
  fullSize(s);
  s.given('only 4 min', "mainnet's 260 nodes", '7 execution nodes', '6 verifiers');
}

/** @param {Section} s */
function moreSeeds(s) {
  s.fill`plans' seeds, ${outOf(compared.count('halted', 'guide', 'unintended-change'))} runs halted`;
  const risk = mean(fresh.values('halted'));
  s.claim('halts about half of the runs', Math.abs(risk - 0.5) <= 0.1);
}

/** @param {Section} s */
function unverifiedSealing(s) {
  const hcus = study('unverified-sealing/hcu-with-bug'), canaries = study('unverified-sealing/canaries');
  const sealed = ['guide', 'drain'].map(set => pooled(hcus, 'incorrect-seal', UNVERIFIED, set));
  s.claim('sealed the unintended change in every run', sealed.every(runs => runs.value === runs.total));
  s.fill`wait of 5 min halted ${inTotal(pooled(canaries, 'halted', UNVERIFIED))} runs`;
  s.claim('HCUs and canaries also fail', [hcus, canaries].every(one => pooled(one, HARM, UNVERIFIED).value > 0));
}

/** @param {Section} s */
function fullSize(s) {
  const start = study('bug-plans/full-start'), change = study('bug-plans/full-change');
  const [guide, drain] = ['guide', 'drain'].map(set => outOf(start.count('incorrect-seal', set)));
  s.fill`guide sealed in ${guide} runs, and a drain in ${drain}`;
  s.claim('two of four cases are worse',
    ['drain', 'guide'].every(set => start.count(HARM, set).value > compared.count(HARM, set, 'start-up-bug').value));
  s.claim('both networks gave the same outcomes', ['drain', 'combined'].every(set => {
    const reducedRisk = compared.count(HARM, set, 'unintended-change').value / compared.seeds;
    return change.count(HARM, set).value / change.seeds === reducedRisk;
  }));
}

/** @param {Section} s */
function breakingRelease(s) {
  const breaking = study('bug-plans/breaking');
  s.table(['Plan', 'No bug: halted', 'With a bug: halted', 'With a bug: halted or sealed an incorrect result'], () => [
    ['guide', "HCU by Flow's guide"],
    ['drain', 'HCU with a drain'],
    ['combined-protocol-version', 'Combined, but the new rules begin despite a failed canary (not in flow-go)'],
    ['combined-when-ready', 'Combined, and a failed canary stops the new rules (not in flow-go)'],
  ].map(([set, label]) => [label, outOf(breaking.count('halted', set)),
    ...['halted', HARM].map(harm => inTotal(pooled(breaking, harm, BUGS, set)))]));
  s.claim('Expect the bug to halt the network or to be sealed',
    ['guide', 'drain'].map(set => pooled(breaking, HARM, BUGS, set)).every(harmed => harmed.value > harmed.total / 2));
  s.given('1% of chunks');
  s.fill`still halted in ${outOf(pooled(breaking, 'halted', BUGS, 'combined-when-ready'))} runs with a bug,
    ${whole(breaking.count('halted', 'combined-when-ready', 'platform-bug'))} of them`;
}

/** @param {Section} s */
function otherSizes(s) {
  const oneByOne = study('bug-plans/every-node-sizes');
  const rows = [
    ['Unintended change in 0.1% of chunks', 'rare', 'change-0.1'],
    ['Non-determinism in 0.1% of chunks', 'rare', 'chance-0.1'],
    ['Stale cache in 0.1% of chunks', 'rare', 'cache-0.1'],
    ['Stale cache after 1,000 blocks', 'long-memory', 'cache-long'],
    ['Start-up bug in 20% of chunks', 'other-sizes', 'start-20'],
  ];
  s.table(['Bug', "HCU by Flow's guide", 'HCU with a drain', 'Combined', 'One by one, with a wait of 5 min'],
    () => rows.map(([label, scenario, condition]) => [
      label,
      ...['guide', 'drain', 'combined'].map(set => whole(study(`bug-plans/${scenario}`).count(HARM, set, condition))),
      whole(oneByOne.count(HARM, 'one-by-one', condition)),
    ]));
  s.fill`out of ${common([oneByOne.seeds, ...rows.map(row => study(`bug-plans/${row[1]}`).seeds)])}, that halted`;
  s.fill`its runs last ${minutes(most(oneByOne.values('run-length')))} min`;
  const slowCache = { condition: 'cache-long' };
  s.claim('In every run, three of the seven', common(oneByOne.values('execution-nodes-diverged', slowCache)) === 3);
  s.claim('None of these runs halted', oneByOne.never('halted', slowCache));
  s.given('only 5 min', 'after 1,000 blocks');
}

/** @param {Section} s */
function oldVerifiers(s) {
  const kinds = [
    ['state', 'The state'], ['events', 'Only the emitted events'], ['register', 'The registers that are read'],
  ];
  const cases = [
    ['difference', 'together', 'upgraded too'],
    ['difference', 'executors-only', 'old'],
    ['emergency', 'executors-only', 'old, with emergency sealing'],
    ['no-approvals', 'executors-only', 'old, with no approvals'],
  ];
  const header = ['[The bug changes](../reference/scenario-keys.md#pipelinebehaviours)', 'Verifiers', ...HARM_NAMES];
  s.table(header, () => kinds.flatMap(([kind, changes]) => cases.map(([scenario, plan, verifiers]) => {
    const one = study(`difference/${scenario}`);
    const harms = HARMS.map(harm => outOf(one.count(harm, `${kind}+${plan}+0`)));
    return [changes, verifiers, ...harms];
  })));
  s.given('7 execution nodes', 'chance of 2%', 'first 100 blocks', '4 verifiers', '240 s instead of 140 s');
}

export const plans = {
  'How do other plans compare?': comparison,
  'What if a release that changes results has a bug?': breakingRelease,
  'Which bugs get past every plan?': otherSizes,
  'Do verifiers catch every bug?': oldVerifiers,
};
