// The findings on latency without new software.
import {
  common, gain, hundredths, mean, minutes, most, outOf, percent, reach, significant, tenths, unseenRisk, whole,
} from '../figures.js';
import { study } from '../studies.js';

/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

export const FINAL = 'tx-finality-p50', SEALED = 'tx-seal-p50';
const TAIL = 'tx-finality-p99';

/** The share by which a set lowers a metric, compared with flow-go's defaults.
 * @param {Study} one
 * @param {string} set */
export const gainOf = (one, set, condition = 'calm', metric = FINAL) =>
  gain(one.estimate(metric, 'shipped', condition), one.estimate(metric, set, condition));

/** @param {{ verdict: string }} change */
export const isInconclusive = change => ['undecided', 'incomplete'].includes(change.verdict);

const stress = study('no-new-software/stress');
const SETS = ['shipped', 'two-flags', 'three-flags'];
const NETWORKS = [
  ['calm', 'Healthy'],
  ['busy', '20 transactions per second, with slower execution and building'],
  ['slow-collectors', '20% of collection nodes send 300 ms late'],
];
const OUTAGES = [
  ['consensus-offline', '10% of consensus nodes are offline'],
  ['collectors-offline', '20% of collection nodes are offline'],
];

/** @param {string[]} row A condition and its label.
 * @param {boolean} hasTail Whether the runs are long enough for its p99. */
function stressRow([network, label], hasTail) {
  return [label, ...SETS.map(set => {
    const tail = hasTail ? ` / ${tenths(stress.estimate(TAIL, set, network))}` : '';
    const share = set === 'shipped' ? '' : `, ${percent(gainOf(stress, set, network))}%`;
    return hundredths(stress.estimate(FINAL, set, network)) + tail + share;
  })];
}

/** @param {Section} s */
function threeFlags(s) {
  s.table(['Network', "flow-go's defaults", 'Two flags, 600 ms views', 'Three flags, 600 ms views'],
    () => [...NETWORKS.map(row => stressRow(row, true)), ...OUTAGES.map(row => stressRow(row, false))]);
  longOutages(s);
  s.fill`finalized ${percent(gainOf(stress, 'three-flags'))}% sooner, and sealed
    ${percent(gainOf(stress, 'three-flags', 'calm', SEALED))}% sooner`;
  s.fill`from ${stress.seeds} runs of ${whole(most(stress.values('run-length')))} s`;
  certainty(s);
  const [slow, slower] = ['build-250ms', 'build-700ms'].map(network => percent(gainOf(stress, 'three-flags', network)));
  s.fill`600 ms views gain ${slow}% if building takes 250 ms, and ${slower}% at 700 ms. Beyond 250 ms`;
  const alone = study('no-new-software/flags-alone');
  s.fill`alone gain about ${percent(gainOf(alone, 'three-flags'))}%`;
  const [usual, faster] = ['shipped', 'two-flags']
    .map(set => mean(study('latency/ranking').values('messages-cluster-proposal', { set, condition: 'calm' })));
  s.fill`builds ${percent(faster / usual - 1)}% more collections`;
  s.given('800 to 600 ms', '33% more', 'need 10 ms', '99th', '25 collection nodes', 'default 250 ms',
    'default 1 s', 'send 1.6 transactions');
}

/** @param {Section} s */
function certainty(s) {
  const online = ['calm', 'build-250ms', 'build-700ms', 'busy', 'slow-collectors'];
  s.claim(`the median and p99 in all ${stress.seeds} runs`, online.every(network =>
    [FINAL, TAIL].every(metric => stress.change(metric, 'three-flags', network).lower === stress.seeds)));
  const [median, tail] = [FINAL, TAIL]
    .map(metric => online.flatMap(network => SETS.map(set => stress.estimate(metric, set, network))))
    .map(estimates => tenths(reach(estimates, 0.1)));
  s.fill`within ${median} s of each median, and within ${tail} s of each`;
  s.given('90% CIs');
}

/** @param {Section} s */
function longOutages(s) {
  const studies = OUTAGES.map(([name]) => study(`no-new-software/${name}`));
  const sets = ['shipped', 'three-flags'];
  s.fill`In ${common(studies.map(one => one.seeds))} longer runs`;
  const [consensus, collectors] = studies;
  s.claim('Both medians are significantly lower, and so is p99 with consensus nodes offline',
    [...studies.map(one => one.change(FINAL, 'three-flags')), consensus.change(TAIL, 'three-flags')]
      .every(change => change.verdict === 'better'));
  s.claim('their gain at p99 is then inconclusive', isInconclusive(collectors.change(TAIL, 'three-flags')));
  const [usual, changed] = sets.map(set => outOf(collectors.symptom('collection-stall', set)));
  s.fill`stalled in ${usual} with the defaults, and in ${changed} with the flags`;
  s.given('three flags and 600 ms views', '10 or 20 consensus nodes');
}

/** @param {string} set */
function overloadsAtPeak(set) {
  const peak = study('latency/peak-load');
  const counts = peak.fact('overloads').filter(one => one.set === set).map(one => one.runs);
  return `${counts.length === 0 ? 0 : common(counts)} of ${peak.seeds}`;
}

/** The share by which each run took longer than its views' target.
 * @param {string} set */
function delaysInOutage(set) {
  const views = 8000, targetSeconds = set === 'shipped' ? 0.8 : 0.6;
  return study('latency/region-offline').values('run-length', { set })
    .map(seconds => seconds / (views * targetSeconds) - 1);
}

/** @param {string} set */
const delayInOutage = set => `${percent(mean(delaysInOutage(set)))}% / ${percent(most(delaysInOutage(set)))}%`;

/** @param {string} set */
const latencyWithLoss = set => `${hundredths(study('latency/packet-loss').estimate('wait-to-finality-p50', set))} s`;

const VIEW_SETTINGS = [
  ['shipped', '800 ms views'], ['views-600ms', '600 ms views'],
  ['shorter-limits', '600 ms views and the two consensus flags'],
];

/** @param {Section} s */
function largeProposals(s) {
  const large = study('latency/packet-loss-large'), latency = 'wait-to-finality-p50';
  s.claim('every setting falls behind schedule',
    VIEW_SETTINGS.every(([set]) => large.symptom('off-schedule', set).value === large.seeds));
  s.claim('shorter views gain nothing',
    ['views-600ms', 'shorter-limits'].every(set => gainOf(large, set, 'calm', latency) < 0.01));
  const [usual, changed] = ['views-600ms', 'shorter-limits'].map(set => large.estimate('lost-views', set).value);
  s.fill`lose ${tenths(changed / usual)} times as many views`;
  s.claim('lose more views if large proposals', changed > usual);
  s.given('proposals of 20 kB', 'proposals of 100 kB');
}

/** @param {Section} s */
function fifthOffline(s) {
  const one = study('latency/region-offline');
  const [usual, shorter, limited] = VIEW_SETTINGS.map(([set]) => percent(mean(delaysInOutage(set))));
  s.fill`With 20 of 94 nodes offline, they cut the mean delay from ${shorter}% to ${limited}%,
    vs ${usual}% with 800 ms`;
  const [today, without, withFlags] = VIEW_SETTINGS.map(([set]) => outOf(one.symptom('finalization-stall', set)));
  s.fill`a minute or more in ${common([today, without])} runs at either length of view, and in ${withFlags} with`;
  s.fill`longest stall lasted ${tenths(most(one.values('longest-finality-gap')) / 60)} min`;
  s.given('The 20 offline nodes', '23 nodes offline have 2,000');
}

/** @param {Section} s */
function largerOutage(s) {
  const one = study('latency/quarter-offline');
  const [lateWithFlags, lateToday] = ['shorter-limits', 'shipped'].map(set => outOf(one.symptom('off-schedule', set)));
  s.fill`schedule in ${lateWithFlags} runs, and 800 ms views did so in ${lateToday}`;
  const [today, without, withFlags] = VIEW_SETTINGS.map(([set]) => one.values('schedule-drift', { set }));
  s.claim('In every seed, they lagged further than 800 ms views, but less than 600 ms views without them',
    withFlags.every((drift, i) => today[i] < drift && drift < without[i]));
  s.given('With 23 offline');
}

/** @param {Section} s */
function shorterViews(s) {
  const slow = study('latency/stress'), sets = ['shipped', 'proposed'];
  s.table(['Situation', 'Measure', '800 ms views', '600 ms views'], () => [
    ['Clients send 62 transactions per second', 'Runs in which execution fell behind', ...sets.map(overloadsAtPeak)],
    ['A block takes 650 ms to execute', 'Runs in which execution fell behind',
      ...sets.map(set => outOf(slow.symptom('overload', set, 'slow-execution')))],
    ['The same', 'Median time to seal',
      ...sets.map(set => `${tenths(slow.estimate(SEALED, set, 'slow-execution'))} s`)],
    ['21% of the consensus nodes are offline', 'Delay after 8,000 views, mean / worst run',
      ...['shipped', 'views-600ms'].map(delayInOutage)],
    ['The same, with the two consensus flags', 'Delay, mean / worst run', '–', delayInOutage('shorter-limits')],
    ['Every link loses 1% of its packets', 'Median [finality latency](consensus.md)',
      ...['shipped', 'views-600ms'].map(latencyWithLoss)],
    ['The same, with the two consensus flags', 'Median finality latency', '–', latencyWithLoss('shorter-limits')],
  ]);
  largeProposals(s);
  s.given('756,000 views, with 720,000 in the staking phase and 3,000', '600 ms need 1,008,000, 960,000 and 4,000');
  s.claim('Otherwise keep the 800 ms views', study('latency/peak-load').estimate(SEALED, 'shipped').bound === ''
    && slow.symptom('overload', 'shipped', 'slow-execution').value === 0);
  fifthOffline(s);
  const lossy = study('latency/packet-loss');
  s.claim(`none of the ${lossy.seeds} runs per setting lost a view or fell behind schedule`,
    lossy.never('lost-views') && lossy.rows('symptoms.csv').length === 0);
  largerOutage(s);
  s.given('For 600 ms', 'views of 800 ms', 'shrinks by 25%');
}

/** @param {Section} s */
function redundancy(s) {
  const clusters = [16, 25, 50].map(size => study(`redundancy/cluster-of-${size}`));
  s.table(['Cluster size', 'Median', 'Paired change', 'p99', 'Paired change'],
    () => ['16', '25, as we assume for mainnet', '50'].map((size, i) => [size, ...[FINAL, TAIL].flatMap(metric => {
      const [before, after] = ['shipped', 'whole-cluster'].map(set => clusters[i].estimate(metric, set));
      const digits = before.value < 10 ? hundredths : tenths;
      const change = clusters[i].change(metric, after.set);
      return [`${digits(before)} → ${digits(after)} s`, digits.withInterval(change, ' s')];
    })]));
  s.fill`in ${common(clusters.map(one => one.seeds))} paired runs, with 90% CIs`;
  s.claim('cluster of 16, the gain is inconclusive', isInconclusive(clusters[0].change(FINAL, 'whole-cluster')));
  s.fill`${tenths(25 / 12)} times as many in a cluster of 25, and ${tenths(50 / 12)} times as many in a cluster of 50`;
  s.given('over 12 members', '11 others', 'these 12', 'from 10 to 100', 'margin of 0.2 s', 'up to 12', '32 bytes');
}

/** The time that remains after the rollout is too short for the p99 of a cluster with offline members.
 * @param {string} set
 * @param {string} period
 * @param {string} network */
function quantilesOf(set, period, network) {
  const isTooShort = set === 'rollout' && period === 'after' && network !== 'calm';
  return isTooShort ? [FINAL] : [FINAL, TAIL];
}

/** @param {Section} s */
function rollout(s) {
  const one = study('no-new-software/rollout'), hurried = study('no-new-software/rollout-no-wait');
  const networks = ['calm', 'three-offline'];
  const cases = [
    ['no-restarts', 'after', 'No restarts'],
    ['restarts-only', 'during', 'During restarts that change no flag'],
    ['rollout', 'during', 'During restarts with the three flags'],
    ['rollout', 'after', 'After restarts with the three flags'],
    ['half-done', 'after', 'No restarts, and half of the collection nodes have the flags'],
  ];
  s.table(['Case', 'Healthy', '3 collection nodes stay offline'], () => cases.map(([set, period, label]) =>
    [label, ...networks.map(network => quantilesOf(set, period, network)
      .map(metric => significant(3)(one.estimate(`${metric}:${period}`, set, network))).join(' / '))]));
  s.fill`without the wait, in ${outOf(hurried.symptom('collection-stall', 'with-flags', 'three-offline'))} runs`;
  s.fill`from ${one.seeds} runs of ${minutes(most(one.values('run-length')))} min`;
  s.claim('No run halted', one.never('halted'));
  s.claim('It stalled only without the wait', cases.every(([set]) =>
    one.symptom('collection-stall', set, 'three-offline').value === 0)
    && hurried.symptom('collection-stall', 'with-flags', 'three-offline').value > 0);
  const [healthy, offline] = networks.map(network => [FINAL, TAIL].map(metric =>
    tenths(reach(cases.map(([set, period]) => one.estimate(`${metric}:${period}`, set, network)), 0.1))));
  s.fill`90% CIs lie within ${healthy[0]} s of each median and ${healthy[1]} s of each p99 in a healthy network. With
    offline nodes, they lie within ${offline[0]} s of each median and ${offline[1]} s of each p99`;
  s.given('25 collection nodes and 19 verifiers', 'assumed 30 s', '10 consensus nodes and 800 ms views');
}

/** @param {Section} s */
function catchingUp(s) {
  s.table(['Cluster size', 'Restarts set the flag', 'Wait before the next restart',
    'Runs in which collection stalled'], () => [
    ['no-pause', 'restarts-only', '7', 'no', 'none'],
    ['no-pause', 'rollout', '7', 'yes', 'none'],
    ['no-pause', 'flag-already-set', '7', 'no, all nodes already have it', 'none'],
    ['no-pause', 'caught-up', '7', 'yes', 'until caught up (`wait-for: caught-up`)'],
    ['pause', 'rollout', '7', 'yes', '1 min'],
    ['cluster-of-25', 'rollout', '25', 'yes', 'none'],
    ['cluster-of-25', 'caught-up', '25', 'yes', 'until caught up'],
  ].map(([scenario, set, ...labels]) =>
    [...labels, outOf(study(`cluster-restarts/${scenario}`).symptom('collection-stall', set))]));
  const [many, few] = ['no-pause', 'cluster-of-25'].map(scenario => study(`cluster-restarts/${scenario}`).seeds);
  s.fill`0 means that the true risk could still be up to ${percent(unseenRisk(many))}% with ${many} runs, and up to
    ${percent(unseenRisk(few))}% with ${few}`;
  s.given('over 10 blocks', '10 s each', 'cluster of 7', 'the cluster of 25');
}

export const flags = {
  'How can transactions get faster?': threeFlags,
  'What do shorter views cost?': shorterViews,
  'How many collection nodes should get a transaction?': redundancy,
  'How should the flags be rolled out?': rollout,
  'Why must a collection node catch up?': catchingUp,
};
