// The findings on cruise control, views and timeouts.
import fs from 'node:fs';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { common, hundredths, least, mean, minutes, most, significant, tenths, whole } from '../figures.js';
import { root, rowsOf } from '../files.js';
import { study } from '../studies.js';

/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

const MEDIAN = 'wait-to-finality-p50', TAIL = 'wait-to-finality-p99';
const threeDigits = significant(3);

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
  ].map(([set, label]) => [label, `${whole(rule.estimate('recovery-time', set, 'outage'))} s`,
    `${tenths(rule.estimate('overshoot', set, 'outage'))} s`]));
  s.fill`20 nodes recovers from a one-minute outage, in ${rule.seeds} runs`;
  tunedAlternatives(s);
  s.fill`latency from ${hundredths(recordedTail('0.6'))} to ${hundredths(recordedTail('0.06'))} s`;
  s.given('0.6', '0.06');
}

/** @param {Section} s */
function tunedAlternatives(s) {
  const tuned = study('proposed-set/proposed-set');
  s.claim('lowered latency less than', [MEDIAN, TAIL].every(metric =>
    tuned.estimate(metric, 'flags-alone').value > tuned.estimate(metric, 'gain-alone').value));
  const [usual, withFlags] = ['shipped', 'flags-alone']
    .map(set => mean(tuned.values('local-timeouts', { set, condition: 'calm' })));
  s.fill`time out ${whole(withFlags / usual)} times as often`;
}

/** @param {Study} one
 * @param {string} set */
function epochEnd(one, set) {
  if (one.symptom('off-schedule', set).value === 0) return 'on schedule';
  const hours = one.values('schedule-drift', { set }).map(drift => drift * 7 * 24);
  return `${whole(least(hours))} to ${whole(most(hours))} hours late`;
}

/** @param {Section} s */
function limits(s) {
  const online = study('shorter-views/shorter-views'), offline = study('shorter-views/shorter-views-tenth-offline');
  const lossy = study('shorter-views/shorter-views-packet-loss'), lengths = [350, 300];
  s.table(['Network', 'Length of a view', 'A one-week epoch would end'], () => [
    ['Healthy', '300 ms', epochEnd(online, 'tau0-300')],
    ...lengths.map(length => ['10% of consensus nodes are offline', `${length} ms`, epochEnd(offline, `${length}ms`)]),
    ...lengths.map(length => ['Every link loses 1% of its packets', `${length} ms`, epochEnd(lossy, `${length}ms`)]),
  ]);
  const [today, more] = ['94', '200']
    .map(nodes => threeDigits(study(`more-nodes/nodes-${nodes}`).estimate('protocol-runtime')));
  s.fill`take ${today} s with 94 nodes, and ${more} s with 200`;
  s.claim('at least 350 ms long', [offline, lossy].every(one =>
    one.symptom('off-schedule', '300ms').value > 0 && one.symptom('off-schedule', '350ms').value === 0));
  const large = study('latency/packet-loss-large');
  s.claim('even 800 ms views fall behind schedule', large.symptom('off-schedule', 'shipped').value === large.seeds);
  s.given('if 10%', 'lose 1%', '94 consensus', 'from 2024', '20 kB', 'proposals of 100 kB');
}

/** @param {Section} s */
function shorterTimeout(s) {
  const shares = [
    ['None', 'flags/alike', 'old'], ['25%', 'flags/quarter'], ['50%', 'flags/half'], ['All', 'flags/alike', 'new'],
  ];
  s.table(['Nodes with the shorter timeout', 'p99 finality latency (90% CI)'],
    () => shares.map(([share, name, set]) => [share, threeDigits.withInterval(study(name).estimate(TAIL, set), ' s')]));
  const studies = shares.map(([, name]) => study(name));
  s.fill`has ${common(studies.map(one => one.seeds))} runs of
    ${minutes(common(studies.flatMap(one => one.values('run-length'))))} min`;
  s.given('some of 40', 'from 2.5 to 1.045 s');
}

export const consensus = {
  'Which gain should cruise control use?': integralGain,
  'What limits consensus?': limits,
  'When does a shorter timeout take effect?': shorterTimeout,
};
