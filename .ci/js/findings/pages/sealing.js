// The findings on the time to seal, and on overloads.
import { common, decimals, hundredths, most, outOf, significant, sum, tenths, whole } from '../figures.js';
import { study } from '../studies.js';
import { SEALED, isInconclusive } from './flags.js';

/** @import { Section } from '../section.js' */

const TAIL = 'tx-seal-p99';
const budget = study('latency-budget/budget'), early = study('latency-budget/verify-early');
const strict = study('latency-budget/early-with-approvals');
/** The stages of each kind. */
const KINDS = {
  'Waiting for a leader or a timer': ['wait-for-cluster-block', 'collection-into-block', 'wait-for-execution',
    'result-into-block', 'wait-for-request-tick', 'wait-for-earlier-blocks', 'seal-into-block'],
  Consensus: ['cluster-consensus', 'block-certified', 'chunk-assignment', 'seal-finalized'],
  'Sending the transaction and the chunk data': ['to-collection-node', 'chunk-data'],
  'Execution and verification': ['execution', 'verification'],
  Total: ['total'],
};

/** @param {string} stage */
const timeOf = (stage, set = 'shipped') => budget.figure('stages.csv', { stage, set });

/** @param {Section} s */
function stages(s) {
  s.table(['Kind of stage', "flow-go's defaults", '[New-software set](new-software.md)'], () => Object.entries(KINDS)
    .map(([kind, own]) =>
      [kind, ...['shipped', 'proposed'].map(set => hundredths(sum(own.map(stage => timeOf(stage, set)))))]));
  s.fill`verification take only ${hundredths(sum([timeOf('execution'), timeOf('verification')]))} s of the
    ${hundredths(timeOf('total'))} s until a seal`;
  s.fill`seconds in ${budget.seeds} runs`;
  s.claim('adds up the stages', budget.rows('stages.csv')
    .every(row => Number(row.value) < 0.01 || Object.values(KINDS).flat().includes(row.stage)));
  s.claim('every measured transaction was sealed', sum([timeOf('left-out'), timeOf('left-out', 'proposed')]) === 0);
  s.fill`the median time to seal is ${tenths(strict.estimate(SEALED, 'shipped'))} s instead of
    ${tenths(early.estimate(SEALED, 'shipped'))} s`;
}

/** @param {Section} s */
function verifyingEarlier(s) {
  const networks = ['calm', 'consensus-offline', 'forks'];
  s.table(['Change', 'Healthy', 'Offline', 'Sending 2 s late, which causes forks'],
    () => [['shipped', 'None'], ['early', '`verify-when-certified`']].map(([set, label]) =>
      [label, ...networks.map(network => significant(3)(early.estimate(SEALED, set, network)))]));
  s.fill`about ${tenths(-early.change(SEALED, 'early').value)} s, by`;
  s.fill`in ${early.seeds} runs of ${whole(most(early.values('run-length')))} s. In two columns, 10%`;
  const tails = networks.map(network => early.change(TAIL, 'early', network));
  s.claim('The gains at p99 are inconclusive', tails.every(isInconclusive));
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
  s.fill`has ${burst.seeds} runs`;
  const stalls = ['calm', FINALIZED].map(kind => outOf(burst.symptom('collection-stall', HALVES, kind)));
  s.fill`collection in ${common(stalls)} runs`;
  s.fill`for up to ${decimals(1, 1 / 60)(burst.symptom('collection-stall', 'shipped', FINALIZED).size)} min after`;
  longOverload(s);
  s.given('600 blocks', '250 transactions per second for 5 min');
}

/** @param {Section} s */
function longOverload(s) {
  const long = study('burst/long-overload');
  const [free, throttled] = ['no-throttle', 'shipped'].map(set => long.estimate('load-recovery', set, FINALIZED));
  const expired = long.estimate('tx-expired', 'shipped', FINALIZED).value;
  s.fill`recovery from ${whole(free)} s to ${whole(throttled)} s, but ${whole(expired)} of about ${whole(12.5 * 1800)}`;
  s.claim('does limit a longer overload', throttled.value < free.value);
  s.claim('only with finalized reference blocks',
    LOAD.every(([metric]) => long.estimate(metric, 'shipped').value === long.estimate(metric, 'no-throttle').value));
  s.fill`only ${long.seeds} seeds`;
  s.given('overload of 30 min', 'about 20 times');
}

export const sealing = {
  'Where does the time to seal go?': stages,
  'What would verifying earlier save?': verifyingEarlier,
  'Does the throttle help after a burst?': throttle,
};
