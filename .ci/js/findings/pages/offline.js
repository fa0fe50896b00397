// The findings on late and offline consensus nodes.
import { common, minutes, most, outOf, significant, whole } from '../figures.js';
import { study } from '../studies.js';

/** @import { Section } from '../section.js' */

const STALL = 'finalization-stall', GAP = 'longest-finality-gap', EFM = 'epoch-fallback';
const TAIL = 'wait-to-finality-p99';

/** @param {string} scenario */
const late = scenario => study(`late-operators/${scenario}`);

/** @param {number} seconds */
function duration(seconds) {
  if (seconds < 60) return `${whole(seconds)} s`;
  return seconds < 3600 ? `${significant(2)(seconds / 60)} min` : `${significant(2)(seconds / 3600)} h`;
}

/** @param {{ size: { bound: string, value: number } }} stalls */
const longestOf = ({ size }) => size.bound + duration(size.value);

/** @param {Section} s */
function lateNodes(s) {
  wholeDays(s);
  wholeUpgrades(s);
  keys(s);
  s.fill`have ${common(['phases', 'unhealthy', 'keys'].map(name => late(name).seeds))} runs per case`;
  s.given('about 8 h', 'under 6 h', 'Of 94 nodes');
}

/** @param {Section} s */
function wholeDays(s) {
  s.table(['Late consensus nodes', 'Days with a stall', 'Longest time without a finalized block'], () => [
    ['10% (2 of 20)', 'whole-day', 'calm'],
    ['15% (3 of 20)', 'whole-day-15', 'calm'],
    ["15% (14 of mainnet's 94)", 'whole-day-94', 'calm'],
    ['20% (4 of 20)', 'whole-day', 'offline-20'],
    ['25% (5 of 20)', 'whole-day', 'offline-25'],
    ['25% (5 of 20), with the flag', 'whole-day-flag', 'calm'],
  ].map(([share, scenario, condition]) => [share, outOf(late(scenario).symptom(STALL, undefined, condition)),
    duration(most(late(scenario).values(GAP, { condition })))]));
  s.claim('15% if you can accept stalls of about two minutes', minutes(most(late('whole-day-15').values(GAP))) === '2');
  s.claim('at most 10% of the voting weight', late('whole-day').symptom(STALL).value === 0);
}

/** @param {Section} s */
function wholeUpgrades(s) {
  const one = late('unhealthy');
  const [stalls, fallbacks] = [STALL, EFM].map(kind => one.symptom(kind, 'late=20%', 'offline'));
  s.fill`with 9 offline, 20% that were 10 min late stalled finalization for up to
    ${significant(2)(stalls.size.value / 60)} min, and ${outOf(fallbacks)} runs entered`;
  s.claim('has no limit on late nodes',
    late('phases').rows('symptoms.csv', { kind: STALL }).every(stall => !stall.set.startsWith('compatible')));
}

/** @param {Section} s */
function keys(s) {
  const one = late('keys');
  s.claim("If more than 28 of mainnet's 94 nodes drop out", ['late=85%', 'late=75%', 'late=65%']
    .every(set => one.symptom(EFM, set).value === (94 - one.fact('lateNodes')[set] > 28 ? one.seeds : 0)));
  s.claim('or is offline drops out', one.symptom(EFM, 'late=75%', 'offline').value > 0);
  s.claim('The committed phase after the DKG is safe',
    late('phases').rows('symptoms.csv', { kind: EFM }).every(row => row.set.includes('phase=dkg')));
}

/** Where runs stall, longer ones have longer stalls, so the row has no p99.
 * @param {string} label
 * @param {string} name */
function offlineRow(label, name) {
  const one = study(name), stalls = one.symptom(STALL, 'shipped');
  const rate = significant(3)(one.estimate('block-rate', 'shipped'));
  const length = `${minutes(most(one.values('run-length')))} min`;
  if (stalls.value > 0) return [label, rate, '–', outOf(stalls), longestOf(stalls), length];
  return [label, rate, `${significant(3)(one.estimate(TAIL, 'shipped'))} s`, outOf(stalls), '–', length];
}

/** @param {Section} s */
function offlineNodes(s) {
  s.table(['Offline consensus nodes, of 94', 'Blocks per second', 'p99 finality latency', 'Runs with a stall',
    'Longest stall', 'Length of a run'], () => [
    offlineRow('none', 'tenth-off/all-there'),
    offlineRow('9', 'tenth-off/tenth-off'),
    offlineRow('20, assumed to be the largest region', 'region-off/one-region'),
    offlineRow('31', 'third-off/off-31'),
  ]);
}

export const offline = {
  'When may consensus nodes restart, and how many may be late?': lateNodes,
  'What do offline nodes cost?': offlineNodes,
};
