// The findings on offline consensus nodes, timeouts and cruise control.
import fs from 'node:fs';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import {
  common, decimals, hundredths, least, mean, minutes, most, outOf, significant, sum, tenths, whole,
} from '../figures.js';
import { root, rowsOf } from '../files.js';
import { study } from '../studies.js';
import { validation } from './model.js';

/** @import { Section } from '../section.js' */

const STALL = 'finalization-stall', GAP = 'longest-finality-gap', EFM = 'epoch-fallback';
const MEDIAN = 'wait-to-finality-p50', TAIL = 'wait-to-finality-p99';
const threeDigits = significant(3);

/** @param {string} scenario */
const late = scenario => study(`late-operators/${scenario}`);

/** @param {Section} s */
function lateNodes(s) {
  s.table(['Late nodes', 'Days with a stall', 'Longest stall'], () => [
    ['10%', 'whole-day', 'calm'], ['15%', 'whole-day-15', 'calm'], ['20%', 'whole-day', 'offline-20'],
    ['25%', 'whole-day', 'offline-25'],
  ].map(([share, scenario, condition]) => {
    const stalls = late(scenario).symptom(STALL, undefined, condition);
    return [share, outOf(stalls), stalls.value === 0 ? '–' : `${significant(2, 1 / 60)(stalls.size)} min`];
  }));
  const phases = late('phases');
  const lost = ['staking', 'dkg', 'committed'].map(phase => phases.symptom(STALL, `version+phase=${phase}+late=40%`));
  s.fill`With 40% late, finalization stops for ${common(lost.map(stall => decimals(0, 1 / 3600)(stall.size)))} h`;
  s.fill`finalization paused for ${whole(most(late('whole-day').values(GAP, { condition: 'calm' })))} s at worst`;
  shortAbsence(s);
  keys(s);
  s.fill`paused for at most ${whole(most(late('whole-day-flag').values(GAP)))} s in ${late('whole-day-flag').seeds}
    days`;
  s.claim('Finalization did not stall with 40% of the nodes',
    phases.rows('symptoms.csv', { kind: STALL }).every(stall => !stall.set.startsWith('compatible')));
  const gaps = late('whole-day-94').values(GAP);
  s.fill`In ${gaps.length} simulated days with mainnet's 94 nodes, of which 14 were offline, finalization paused for up
    to ${whole(most(gaps))} s`;
  s.claim(`no stall in ${late('all-roles').seeds} runs in which 15%`, late('all-roles').symptom(STALL).value === 0);
  s.fill`from ${common([phases, late('unhealthy'), late('keys')].map(one => one.seeds))} runs per case`;
  s.given('about 8 h', 'most 15%', 'most 10%', 'only 15%', 'default 6', '25% of them offline', 'under 6 h',
    '20 consensus nodes', '94 consensus nodes', 'only 7 nodes', 'needs 10 s', 'most 25%', 'limit of 15%',
    'for 20 nodes');
}

/** @param {Section} s */
function shortAbsence(s) {
  const one = late('unhealthy');
  s.fill`25% of the nodes were late by only 10 min, finalization paused for up to
    ${whole(most(one.values(GAP, { set: 'late=25%', condition: 'calm' })))} s in ${one.seeds} runs`;
  s.claim('With 10% late, finalization did not stall', one.symptom(STALL, 'late=10%', 'offline').value === 0);
  const sets = ['late=20%', 'late=25%'];
  const longest = most(sets.map(set => one.symptom(STALL, set, 'offline').size));
  s.fill`With 20% or 25% late, it stalled for up to ${minutes(longest)}
    min, and the next epoch did not start in ${sum(sets.map(set => one.symptom(EFM, set, 'offline')))} of
    ${sets.length * one.seeds} runs`;
  s.claim('With 32% late, the quorum was lost',
    one.fact('lostQuorum').some(arm => arm.set === 'late=32%' && arm.condition === 'offline'));
  s.given('9 of 94 nodes offline, and made others 10 min late');
}

/** @param {Section} s */
function keys(s) {
  const one = late('keys');
  const [many, few] = ['late=65%', 'late=75%'].map(set => 94 - one.fact('lateNodes')[set]);
  s.claim(`restarting ${many} nodes caused EFM`, one.symptom(EFM, 'late=65%').value === one.seeds);
  s.claim(`Restarting ${few} nodes caused EFM only if 9 others`,
    one.symptom(EFM, 'late=75%').value === 0 && one.symptom(EFM, 'late=75%', 'offline').value > 0);
  s.claim('The committed phase after the DKG is safe too',
    late('phases').rows('symptoms.csv', { kind: EFM }).every(row => row.set.includes('phase=dkg')));
  s.given("28 of mainnet's 94");
}

/** @param {Section} s */
function offlineNodes(s) {
  s.table(['Offline consensus nodes, of 94', 'Blocks per second', 'p99 finality latency', 'Runs'], () => [
    ['none', 'tenth-off/all-there'], ['9', 'tenth-off/tenth-off'],
    ['20, assumed to be the largest region', 'region-off/one-region'], ['31', 'third-off/off-31'],
  ].map(([offline, name]) => {
    const [rate, tail] = ['block-rate', TAIL].map(metric => threeDigits(study(name).estimate(metric, 'shipped')));
    return [offline, rate, `${tail} s`, whole(study(name).seeds)];
  }));
  const region = study('region-off/one-region').estimate(TAIL);
  s.fill`90% CI is ${whole(region.low)} to ${whole(region.high)} s`;
  const gaps = late('unhealthy').values(GAP, { set: 'late=32%', condition: 'calm' });
  s.fill`30 nodes that were 10 min late stalled finalization for ${minutes(least(gaps))} to ${minutes(most(gaps))} min`;
  s.claim('With 32 nodes offline, too few are left', study('third-off/off-32').never('block-rate'));
  const partition = study('scenarios/partition');
  s.claim('100 s, finalization resumes as soon as', partition.symptom(STALL, 'ki-shipped').size.value < 105);
  s.fill`needs ${whole(partition.estimate('recovery-time', 'ki-shipped'))} s to bring`;
  s.given('99th', '31 of the 94');
}

/** The mean p99 finality latency in the recordings of flow-go with an integral gain.
 * @param {string} gain */
function recordedTail(gain) {
  const name = 'consensus/jitter-94.csv';
  const archive = fs.readFileSync(path.join(root, 'tests/vectors/consensus.zip'));
  const runs = rowsOf(strFromU8(unzipSync(archive, { filter: file => file.name === name })[name]));
  return mean(runs.filter(run => run.program === 'flow-go' && run.KI === gain)
    .map(run => Number(run.wait_to_finality_p99)));
}

/** @param {Section} s */
function integralGain(s) {
  const rule = study('templates/rule');
  s.table(['Controller', 'Time until back on schedule', 'Overshoot'], () => [
    ['shipped', '`KI` 0.6, as in flow-go'], ['lower-gain', '`KI` 0.06'], ['no-integrator', '`KI` 0'],
    ['anti-windup', 'A new controller that caps its integral term (not in flow-go)'],
  ].map(([set, label]) => [label, `${hundredths(rule.estimate('recovery-time', set, 'outage'))} s`,
    `${tenths(rule.estimate('overshoot', set, 'outage'))} s`]));
  s.fill`20 nodes recovers from a one-minute outage, in ${rule.seeds} runs`;
  s.claim('none of the three alternatives to 0.6 raised the median latency',
    rule.rows('changes.csv', { metric: MEDIAN }).every(change => Number(change.value) <= 0));
  s.fill`is ${tenths(rule.estimate(TAIL, 'anti-windup').value - rule.estimate(TAIL, 'no-integrator').value)} s higher`;
  const tuned = study('proposed-set/proposed-set');
  s.claim('lowered latency less than', [MEDIAN, TAIL].every(metric =>
    tuned.estimate(metric, 'flags-alone').value > tuned.estimate(metric, 'gain-alone').value));
  const [usual, withFlags] = ['shipped', 'flags-alone']
    .map(set => mean(tuned.values('local-timeouts', { set, condition: 'calm' })));
  s.fill`time out ${whole(withFlags / usual)} times as often`;
  const [lower, shipped] = [/030-undershoot-KI0\.06 .* (\w+) \|/, /030-undershoot-KI0\.6 .* (\w+) \|/]
    .flatMap(validation);
  s.claim('reproduces the plots', lower === 'agrees' && shipped === 'differs');
  const [together, alone] = ['flags-and-gains', 'gain-alone'].map(set => hundredths(tuned.estimate(TAIL, set)));
  s.fill`99th percentile of ${together} s, vs ${alone} s`;
  const [more, fewer] = ['flags-and-gains', 'shipped'].map(set => tuned.estimate('local-timeouts', set, 'tenth-away'));
  s.fill`10% of the nodes offline, it caused ${whole(more)} local timeouts per 1,000 views, vs ${whole(fewer)}`;
  s.fill`block from ${hundredths(recordedTail('0.6'))} to ${hundredths(recordedTail('0.06'))} s`;
  s.given('0.6', '0.06', '`KI` 0', '20 s delay', '99th');
}

/** @param {Section} s */
function limits(s) {
  s.table(['Consensus nodes', 'Time per view to propose and vote (90% CI)'], () => ['94', '200', '500'].map(nodes =>
    [nodes, threeDigits.withInterval(study(`more-nodes/nodes-${nodes}`).estimate('protocol-runtime'), ' s')]));
  const offline = study('shorter-views/shorter-views-tenth-offline');
  s.claim('350 ms views barely stayed on schedule', offline.symptom('off-schedule', '350ms').value === 0);
  const hours = offline.values('schedule-drift', { set: '300ms' }).map(drift => drift * 7 * 24);
  s.fill`300 ms views, a one-week epoch would end ${whole(least(hours))} to ${whole(most(hours))} hours late`;
  s.claim('as short as 300 ms', study('shorter-views/shorter-views').symptom('off-schedule', 'tau0-300').value === 0);
  s.given('than 350 ms if 10%', 'all 94', 'from 2024');
}

/** @param {Section} s */
function shorterTimeout(s) {
  const shares = [['25%', 'flags/quarter'], ['50%', 'flags/half']];
  s.table(['Nodes with the shorter timeout', 'p99 finality latency'],
    () => shares.map(([share, name]) => [share, `${threeDigits(study(name).estimate(TAIL))} s`]));
  s.fill`has ${common(shares.map(([, name]) => study(name).seeds))} runs`;
  s.given('some of 40', 'from 2.5 to 1.045 s', 'Four of the 40');
}

export const consensus = {
  'When may consensus nodes restart, and how many may be late?': lateNodes,
  'What do offline nodes cost?': offlineNodes,
  'Which gain should cruise control use?': integralGain,
  'What limits consensus?': limits,
  'When does a shorter timeout take effect?': shorterTimeout,
};
