// The findings on the time to seal, and on overloads.
import {
  common, decimals, hundredths, mean, most, outOf, percent, reach, significant, sum, tenths, whole,
} from '../figures.js';
import { study } from '../studies.js';
import { FINAL, SEALED, isInconclusive } from './flags.js';

/** @import { Section } from '../section.js' */

const TAIL = 'tx-seal-p99';
const budget = study('latency-budget/budget'), early = study('latency-budget/verify-early');
const strict = study('latency-budget/early-with-approvals');
/** Each stage's name in the data, its kind, and its label. */
const STAGES = [
  ['to-collection-node', 'work', 'To a collection node'],
  ['wait-for-cluster-block', 'waiting', 'Wait for a cluster block'],
  ['cluster-consensus', 'consensus', 'Cluster consensus'],
  ['collection-into-block', 'waiting', 'Collection into a block'],
  ['block-certified', 'consensus', 'Block certified'],
  ['wait-for-execution', 'waiting', 'Wait for execution'],
  ['execution', 'work', 'Execution'],
  ['result-into-block', 'waiting', 'Result into a block'],
  ['chunk-assignment', 'consensus', 'Until chunks are assigned'],
  ['wait-for-request-tick', 'waiting', "Wait for the verifier's request tick"],
  ['chunk-data', 'work', 'Chunk data'],
  ['verification', 'work', 'Verification'],
  ['wait-for-earlier-blocks', 'waiting', 'Wait for earlier blocks or a second receipt'],
  ['seal-into-block', 'waiting', 'Seal into a block'],
  ['seal-finalized', 'consensus', 'Seal finalized'],
  ['total', '', '**Total of all stages**'],
];

/** @param {string} stage */
const timeOf = (stage, set = 'shipped') => budget.figure('stages.csv', { stage, set });

/** @param {string} kind */
const timeOfKind = (kind, set = 'shipped') =>
  sum(STAGES.filter(stage => stage[1] === kind).map(([stage]) => timeOf(stage, set)));

/** @param {Section} s */
function stages(s) {
  s.table(['Stage', 'Kind', "flow-go's defaults", 'New-software set'], () => STAGES.map(([stage, kind, label]) =>
    [label, kind, hundredths(timeOf(stage)), hundredths(timeOf(stage, 'proposed'))]));
  s.fill`verification take only ${hundredths(sum([timeOf('execution'), timeOf('verification')]))} s of the
    ${hundredths(timeOf('total'))} s until a seal. Consensus takes ${tenths(timeOfKind('consensus'))} s, and waiting for
    a leader or a timer takes ${tenths(timeOfKind('waiting'))} s`;
  s.fill`that waiting to ${tenths(timeOfKind('waiting', 'proposed'))} s`;
  s.fill`seconds in ${budget.seeds} runs`;
  s.claim('without the stages under 0.01 s', budget.rows('stages.csv')
    .every(row => Number(row.value) < 0.01 || STAGES.some(([stage]) => stage === row.stage)));
  s.claim('Every measured transaction was sealed', sum([timeOf('left-out'), timeOf('left-out', 'proposed')]) === 0);
  const [median, tail] = [SEALED, TAIL].map(metric => budget.change(metric, 'proposed'));
  s.fill`falls by ${tenths(-median.value)} s (90% CI: ${tenths(-median.high)} to ${tenths(-median.low)}), and p99 by
    ${tenths(-tail.value)} s (${tenths(-tail.high)} to ${tenths(-tail.low)})`;
  const tick = timeOf('wait-for-request-tick').value - timeOf('wait-for-request-tick', 'proposed').value;
  s.fill`removes ${hundredths(tick)} s from its stage, but on its own lowers the median time to seal by only
    ${hundredths(early.estimate(SEALED, 'shipped').value - early.estimate(SEALED, 'flag').value)} s`;
  s.fill`the median time to seal is ${tenths(strict.estimate(SEALED, 'shipped'))} s instead of
    ${tenths(early.estimate(SEALED, 'shipped'))} s`;
  s.given('11% of');
}

/** @param {Section} s */
function verifyingEarlier(s) {
  const networks = ['calm', 'consensus-offline', 'forks'];
  const sets = [['shipped', 'None'], ['flag', '`--chunk-request-interval=100ms`, which exists today'],
    ['early', '`verify-when-certified`'], ['flag-and-early', 'Both']];
  s.table(['Change', 'Healthy', 'Offline', 'Sending 2 s late, which causes forks', 'p99, healthy'],
    () => sets.map(([set, label]) => [label,
      ...networks.map(network => significant(3)(early.estimate(SEALED, set, network))),
      tenths(early.estimate(TAIL, set))]));
  s.fill`about ${tenths(-early.change(SEALED, 'early').value)} s, by`;
  s.fill`in ${early.seeds} runs of ${whole(most(early.values('run-length')))} s. In two columns, 10%`;
  s.claim(`the median in all ${early.seeds} runs`,
    networks.every(network => early.change(SEALED, 'early', network).lower === early.seeds));
  const [healthy, ...others] = networks
    .map(network => reach(sets.map(([set]) => early.estimate(SEALED, set, network)), 0.1));
  s.fill`90% CIs lie within ${tenths(healthy)} s in a healthy network, and otherwise within ${tenths(most(others))} s`;
  const tails = networks.map(network => early.change(TAIL, 'early', network));
  const [calm, offline, forks] = tails;
  s.fill`it lowered p99 in ${calm.lower} runs, typically by ${hundredths(-calm.value)} s`;
  s.fill`lowered it in ${offline.lower} of them with offline nodes, and in ${forks.lower} with forks`;
  s.claim('The gains at p99 are inconclusive', tails.every(isInconclusive));
  s.fill`If all consensus nodes require approvals, it saves ${tenths(-strict.change(SEALED, 'early').value)} s, in
    ${strict.seeds} runs`;
  s.given('11% of');
}

const FINALIZED = 'finalized-references', HALVES = 'halve-from-30';
const LOAD = [['sealing-lag-max', ' blocks'], ['load-recovery', ' s'], ['tx-expired', '']];

/** @param {Section} s */
function throttle(s) {
  const burst = study('burst/burst');
  /** @param {string} references
   * @param {string[]} sets */
  const cells = (references, ...sets) =>
    LOAD.map(([metric, unit]) => common(sets.map(set => whole(burst.estimate(metric, set, references)))) + unit);
  s.table(['Reference block', 'Throttle', 'Peak sealing lag', 'Recovery after the burst',
    'Expired transactions'], () => [
    ['Latest sealed', 'Default, or none', ...cells('calm', 'shipped', 'no-throttle')],
    ['Latest sealed', 'Halves collections every 30 blocks, from a lag of 30', ...cells('calm', HALVES)],
    ['Latest finalized', 'Default, or none', ...cells(FINALIZED, 'shipped', 'no-throttle')],
    ['Latest finalized', 'Halves as above', ...cells(FINALIZED, HALVES)],
  ]);
  s.fill`handles ${whole(burst.fact('capacity'))} transactions per second`;
  const estimates = LOAD.flatMap(([metric]) => burst.rows('estimates.csv', { metric }))
    .map(row => burst.estimate(row.metric, row.set, row.condition)).filter(one => one.value > 0);
  s.fill`has ${burst.seeds} runs of 33 nodes, and its 90% CIs lie within
    ${percent(most(estimates.map(one => reach([one], one.value / 100) / one.value)))}% of`;
  const sent = 250 * 300 + 2 * (common(burst.values('run-length')) - 300);
  const expired = ['calm', FINALIZED].map(condition => mean(burst.values('tx-expired', { set: HALVES, condition })));
  s.fill`up to ${percent(most(expired) / sent)}% of the transactions expire.`;
  const [usual, throttled] = ['shipped', HALVES].map(set => whole(burst.estimate(`${FINAL}:during`, set)));
  s.fill`during the burst from ${usual} s to ${throttled} s`;
  const stalls = ['calm', FINALIZED].map(kind => outOf(burst.symptom('collection-stall', HALVES, kind)));
  s.fill`collection in ${common(stalls)} runs`;
  s.fill`for up to ${decimals(1, 1 / 60)(burst.symptom('collection-stall', 'shipped', FINALIZED).size)} min after`;
  longOverload(s);
  s.given('600 blocks', '250 transactions per second for 5 min, and otherwise 2 per second', 'lag of 570');
}

/** @param {Section} s */
function longOverload(s) {
  const long = study('burst/long-overload');
  const [free, throttled] = ['no-throttle', 'shipped'].map(set => long.estimate('load-recovery', set, FINALIZED));
  const expired = long.estimate('tx-expired', 'shipped', FINALIZED).value;
  s.fill`recovery from ${whole(free)} s to ${whole(throttled)} s, but ${whole(expired)} of about ${whole(12.5 * 1800)}`;
  s.claim('does limit a longer overload', throttled.value < free.value);
  s.claim('has nothing left to hold back',
    LOAD.every(([metric]) => long.estimate(metric, 'shipped').value === long.estimate(metric, 'no-throttle').value));
  s.fill`${decimals(0, 1 / 60)(long.symptom('collection-stall', 'shipped', FINALIZED).size)} min in the long`;
  s.fill`only ${long.seeds} seeds`;
  s.given('overload of 30 min', 'about 20 times');
}

export const sealing = {
  'Where does the time to seal go?': stages,
  'What would verifying earlier save?': verifyingEarlier,
  'Does the throttle help after a burst?': throttle,
};
