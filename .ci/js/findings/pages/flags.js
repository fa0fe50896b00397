// The findings on latency without new software.
import {
  common, gain, hundredths, mean, minutes, most, outOf, percent, significant, tenths, whole,
} from '../figures.js';
import { study } from '../studies.js';

/** @import { Fillers } from '../page.js' */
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
const SETS = ['shipped', 'three-flags'];
const NETWORKS = [['calm', 'Healthy'], ['busy', '20 transactions per second, and slower nodes']];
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
  s.table(['Network', "flow-go's defaults", 'Three flags, 600 ms views'],
    () => [...NETWORKS.map(row => stressRow(row, true)), ...OUTAGES.map(row => stressRow(row, false))]);
  longOutages(s);
  s.fill`finalized ${percent(gainOf(stress, 'three-flags'))}% sooner, and sealed
    ${percent(gainOf(stress, 'three-flags', 'calm', SEALED))}% sooner`;
  s.fill`from ${stress.seeds} runs of ${whole(most(stress.values('run-length')))} s`;
  const [slow, slower] = ['build-250ms', 'build-700ms'].map(network => percent(gainOf(stress, 'three-flags', network)));
  s.fill`600 ms views gain ${slow}% if building takes 250 ms, and ${slower}% at 700 ms. Beyond 250 ms`;
  const alone = study('no-new-software/flags-alone');
  s.fill`alone gain about ${percent(gainOf(alone, 'three-flags'))}%`;
  const [usual, faster] = ['shipped', 'two-flags']
    .map(set => mean(study('latency/ranking').values('messages-cluster-proposal', { set, condition: 'calm' })));
  s.fill`builds ${percent(faster / usual - 1)}% more collections`;
  s.given('800 to 600 ms', '33% more', 'assumed 10 ms', 'default 250 ms', 'default 1 s');
}

/** @param {Section} s */
function longOutages(s) {
  const collectors = study('no-new-software/collectors-offline');
  const [usual, changed] = SETS.map(set => outOf(collectors.symptom('collection-stall', set)));
  s.fill`stalled in ${usual} with the defaults, and in ${changed} with the flags`;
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

/** @param {Section} s */
function largeProposals(s) {
  const large = study('latency/packet-loss-large'), latency = 'wait-to-finality-p50';
  s.claim('every setting falls behind schedule', ['shipped', 'views-600ms', 'shorter-limits']
    .every(set => large.symptom('off-schedule', set).value === large.seeds));
  s.claim('shorter views gain nothing',
    ['views-600ms', 'shorter-limits'].every(set => gainOf(large, set, 'calm', latency) < 0.01));
  const [usual, changed] = ['views-600ms', 'shorter-limits'].map(set => large.estimate('lost-views', set).value);
  s.fill`lose ${tenths(changed / usual)} times as many views`;
  s.given('proposals of 20 kB', 'proposals of 100 kB');
}

/** @param {Section} s */
function largerOutage(s) {
  const one = study('latency/quarter-offline');
  const [withFlags, today] = ['shorter-limits', 'shipped'].map(set => outOf(one.symptom('off-schedule', set)));
  s.fill`behind schedule in ${withFlags} runs, and 800 ms views did so in ${today}`;
  s.given('23 of 94 consensus nodes offline, 600 ms');
}

/** @param {Section} s */
function shorterViews(s) {
  const slow = study('latency/stress'), sets = ['shipped', 'proposed'];
  s.table(['Situation', 'Measure', '800 ms views', '600 ms views'], () => [
    ['Clients send 62 transactions per second', 'Runs in which execution fell behind', ...sets.map(overloadsAtPeak)],
    ['A block takes 650 ms to execute', 'Runs in which execution fell behind',
      ...sets.map(set => outOf(slow.symptom('overload', set, 'slow-execution')))],
    ['21% of the consensus nodes are offline', 'Delay after 8,000 views, mean / worst run',
      ...['shipped', 'views-600ms'].map(delayInOutage)],
    ['The same, with the consensus flags', 'The same', '–', delayInOutage('shorter-limits')],
    ['Every link loses 1% of its packets', 'Median [finality latency](consensus.md)',
      ...['shipped', 'views-600ms'].map(latencyWithLoss)],
  ]);
  largerOutage(s);
  largeProposals(s);
  s.given('600 ms need 1,008,000, with 960,000', '4,000 in each', '756,000, 720,000 and 3,000');
  s.claim('Otherwise keep the 800 ms views', study('latency/peak-load').estimate(SEALED, 'shipped').bound === ''
    && slow.symptom('overload', 'shipped', 'slow-execution').value === 0);
  s.given('For 600 ms', 'views of 800 ms', 'shrinks by 25%');
}

/** @param {Section} s */
function redundancy(s) {
  const clusters = [16, 25, 50].map(size => study(`redundancy/cluster-of-${size}`));
  s.table(['Cluster size', 'Median', 'Paired change', 'p99', 'Paired change'],
    () => ['16', '25', '50'].map((size, i) => [size, ...[FINAL, TAIL].flatMap(metric => {
      const [before, after] = ['shipped', 'whole-cluster'].map(set => clusters[i].estimate(metric, set));
      const digits = before.value < 10 ? hundredths : tenths;
      const change = clusters[i].change(metric, after.set);
      return [`${digits(before)} → ${digits(after)} s`, digits.withInterval(change, ' s')];
    })]));
  s.fill`in ${common(clusters.map(one => one.seeds))} paired runs, with 90% CIs`;
  s.claim('cluster of 16, the gain is inconclusive', isInconclusive(clusters[0].change(FINAL, 'whole-cluster')));
  s.given('about 25 members', '11 others', 'these 12', 'margin of 0.2 s');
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
    ['rollout', 'during', 'During the rollout'],
    ['rollout', 'after', 'After the rollout'],
  ];
  s.table(['Case', 'Healthy', '3 collection nodes stay offline'], () => cases.map(([set, period, label]) =>
    [label, ...networks.map(network => quantilesOf(set, period, network)
      .map(metric => significant(3)(one.estimate(`${metric}:${period}`, set, network))).join(' / '))]));
  s.fill`without the wait, in ${outOf(hurried.symptom('collection-stall', 'with-flags', 'three-offline'))} runs`;
  s.fill`from ${one.seeds} runs of ${minutes(most(one.values('run-length')))} min`;
  s.claim('No run halted', one.never('halted'));
  s.claim('stalled only without the wait', cases.every(([set]) =>
    one.symptom('collection-stall', set, 'three-offline').value === 0)
    && hurried.symptom('collection-stall', 'with-flags', 'three-offline').value > 0);
  s.given('assumed 30 s', 'last 800 ms');
}

/** @param {Section} s */
function catchingUp(s) {
  s.table(['Cluster size', 'Restarts set the first flag', 'Wait before the next restart',
    'Runs in which collection stalled'], () => [
    ['no-pause', 'restarts-only', '7', 'no', 'none'],
    ['no-pause', 'rollout', '7', 'yes', 'none'],
    ['no-pause', 'caught-up', '7', 'yes', 'until caught up'],
    ['pause', 'rollout', '7', 'yes', '1 min'],
    ['cluster-of-25', 'rollout', '25', 'yes', 'none'],
  ].map(([scenario, set, ...labels]) =>
    [...labels, outOf(study(`cluster-restarts/${scenario}`).symptom('collection-stall', set))]));
  s.given('over 10 blocks', '10 s each', 'cluster of 7');
}

/** @type {Fillers} */
export const flags = {
  'Lower latency without new software': s => s.given('25 collection nodes', '1.6 transactions'),
  'How can transactions get faster?': threeFlags,
  'What do shorter views cost?': shorterViews,
  'How many collection nodes should get a transaction?': redundancy,
  'How should the flags be rolled out?': rollout,
  'Why must a collection node catch up?': catchingUp,
};
