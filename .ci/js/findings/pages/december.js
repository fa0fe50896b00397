// The finding on Flow's plan for the HCU of December 2026.
import { inTotal, mean, minutes, outOf, whole } from '../figures.js';
import { study } from '../studies.js';
import { HARM } from './upgrades.js';

/** @import { Fillers } from '../page.js' */
/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

const plan = study('december-2026/december-2026');
const [rollback, noStart, cancel, staged, expiry, others] =
  ['rollback', 'no-start', 'cancel', 'staged', 'expiry', 'others'].map(name => study(`december-mishaps/${name}`));

/** @param {string} share
 * @param {number} nodes */
const early = (share, nodes) => `early+sensitivity=${share}+count=${nodes}`;

/** @param {string} set */
const pauseWith = set => mean(others.values('execution-paused', { set }));

/** @param {Section} s */
function sizes(s) {
  /** @param {Study} one
   * @param {string} set */
  const halts = (one, set) => `a halt in ${outOf(one.count('halted', set))} runs`;
  /** @param {string} share */
  const sealed = share => `an incorrect seal in ${outOf(staged.count('incorrect-seal', early(share, 3)))} runs`;
  s.table(['Flaw', 'Size', 'The plan bears', 'Harm begins at'], () => [
    ['1', 'Execution nodes, of 4, that return to the old version', '2', `3: ${halts(rollback, 'three-return')}`],
    ['1', 'Execution nodes on which the new image fails to start', '2', `3: ${halts(noStart, 'on-three')}`],
    ['2', 'Time from the choice of the height to its deletion', '26 min', `27 min: ${halts(cancel, 'after-27m')}`],
    ['3', 'Execution nodes that restart on the staged image', '1',
      `2: ${halts(staged, early('0.01%', 2))}. 3: ${sealed('0.01%')}`],
    ['3', 'The same, if 0.5% of chunks change', '2', `3: ${sealed('0.5%')}`],
    ['4', 'Time to load the state', '7 min',
      `7.5 min: ${whole(expiry.estimate('tx-expired', 'loads-450s'))} expired transactions`],
    ['5', 'Execution nodes whose operators are 10 min late', '2',
      `3: a pause of ${minutes(pauseWith('three-late'))} min`],
  ]);
  const harmless = [rollback.never('halted', { set: 'two-return' }), noStart.never('halted', { set: 'on-two' }),
    cancel.never('halted', { set: 'after-26m' }),
    ...[early('0.01%', 1), early('0.5%', 1), early('0.5%', 2)].map(set => staged.never(HARM, { set })),
    expiry.never('tx-expired', { set: 'loads-7m' }),
    minutes(pauseWith('two-late')) === minutes(mean(plan.values('execution-paused')))];
  s.claim('the largest size of each that the plan bore', harmless.every(Boolean));
}

/** @param {Section} s */
function flaws(s) {
  s.claim('The upgrade works as planned', plan.never(HARM));
  s.fill`execution paused for ${whole(plan.estimate('execution-paused'))} s, and sealing was back to normal
    ${whole(plan.estimate('sealing-normal-after'))} s after`;
  sizes(s);
  const relabelled = rollback.count('halted', 'all-relabelled');
  s.fill`resumed sealing in ${inTotal({ ...relabelled, value: relabelled.total - relabelled.value })} runs`;
  s.fill`One early node diverged in ${outOf(staged.count('execution-nodes-diverged', early('0.01%', 1)))} runs`;
  s.fill`As planned, ${whole(mean(plan.values('tx-expired')))} transactions expired on average, and
    ${whole(mean(expiry.values('tx-expired', { set: 'loads-9m' })))} with a loading time of 9 min`;
  s.claim('none expired', expiry.never('tx-expired', { set: 'finalized-reference' }));
  s.fill`it fell to ${whole(pauseWith('two-services'))} s`;
  s.claim('but not if one had', pauseWith('one-service') > 480);
  s.given('December 2026', 'within 7 min', '3,000 blocks (40 min)', 'last 1,000 blocks', '15 to 25 min', '600 blocks',
    'v0.51.2', "plan's 8 min", 'same 8 min', '15 min after', '30 nodes', 'assume 0.01%', 'after 20 min', '3 min after',
    '1.6 transactions');
}

/** @type {Fillers} */
export const december = {
  "Flow's plan for December 2026": s => s.given('December 2026', '10 December'),
  'Where does the plan of December 2026 fail?': flaws,
};
