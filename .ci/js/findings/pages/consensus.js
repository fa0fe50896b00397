// The findings on cruise control, views and timeouts.
import fs from 'node:fs';
import path from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { common, hundredths, least, mean, minutes, most, significant, tenths, whole } from '../figures.js';
import { root, rowsOf } from '../files.js';
import { study } from '../studies.js';
import { validation } from './model.js';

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
  s.claim('none of the three alternatives to 0.6 raised the median latency',
    rule.rows('changes.csv')
      .filter(change => change.condition !== 'outage' || /:(recovery|after)$/.test(change.metric))
      .every(change => Number(change.value) <= 0));
  s.claim('no set differs significantly', ['lower-gain', 'no-integrator', 'anti-windup']
    .every(set => !['better', 'worse'].includes(rule.change(`${MEDIAN}:during`, set, 'outage').verdict)));
  s.fill`is ${tenths(rule.estimate(TAIL, 'anti-windup').value - rule.estimate(TAIL, 'no-integrator').value)} s higher`;
  tunedAlternatives(s);
  const [lower, shipped] = [/030-undershoot-KI0\.06 .* (\w+) \|/, /030-undershoot-KI0\.6 .* (\w+) \|/]
    .flatMap(validation);
  s.claim('reproduces the plots', lower === 'agrees' && shipped === 'differs');
  s.fill`latency from ${hundredths(recordedTail('0.6'))} to ${hundredths(recordedTail('0.06'))} s`;
  s.given('0.6', '0.06', '`KI` 0', '20 s delay');
}

/** @param {Section} s */
function tunedAlternatives(s) {
  const tuned = study('proposed-set/proposed-set');
  s.claim('lowered latency less than', [MEDIAN, TAIL].every(metric =>
    tuned.estimate(metric, 'flags-alone').value > tuned.estimate(metric, 'gain-alone').value));
  const [usual, withFlags] = ['shipped', 'flags-alone']
    .map(set => mean(tuned.values('local-timeouts', { set, condition: 'calm' })));
  s.fill`time out ${whole(withFlags / usual)} times as often`;
  /** @param {string} set
   * @param {string} network */
  const timeouts = (set, network) => tuned.estimate('local-timeouts', set, network).value;
  s.fill`in ${tuned.seeds} runs of 94 nodes`;
  s.claim('gains a little more at p99, but causes more timeouts',
    tuned.estimate(TAIL, 'flags-and-gains').value < tuned.estimate(TAIL, 'gain-alone').value
    && timeouts('flags-and-gains', 'tenth-away') > timeouts('shipped', 'tenth-away'));
}

/** @param {Study} one
 * @param {string} set */
function epochEnd(one, set) {
  if (one.symptom('off-schedule', set).value === 0) return 'on schedule';
  const hours = one.values('schedule-drift', { set }).map(drift => drift * 7 * 24);
  return `${whole(least(hours))} to ${whole(most(hours))} hours late, depending on the run`;
}

/** @param {Section} s */
function limits(s) {
  const online = study('shorter-views/shorter-views'), offline = study('shorter-views/shorter-views-tenth-offline');
  const lossy = study('shorter-views/shorter-views-packet-loss'), lengths = [400, 350, 300];
  s.table(['Network', 'Length of a view', 'A one-week epoch would end'], () => [
    ['Healthy', '300 ms', epochEnd(online, 'tau0-300')],
    ...lengths.map(length => ['10% of consensus nodes are offline', `${length} ms`, epochEnd(offline, `${length}ms`)]),
    ...lengths.map(length => ['Every link loses 1% of its packets', `${length} ms`, epochEnd(lossy, `${length}ms`)]),
  ]);
  const [today, more, largest] = ['94', '200', '500']
    .map(nodes => threeDigits(study(`more-nodes/nodes-${nodes}`).estimate('protocol-runtime')));
  s.fill`take ${today} s with 94 nodes, ${more} s with 200, and ${largest} s with 500`;
  s.claim('350 ms views barely stayed on schedule', offline.symptom('off-schedule', '350ms').value === 0);
  s.claim('as short as 300 ms', online.symptom('off-schedule', 'tau0-300').value === 0);
  s.claim('With 1% packet loss, they need 350 ms',
    lossy.symptom('off-schedule', '300ms').value > 0 && lossy.symptom('off-schedule', '350ms').value === 0);
  const large = study('latency/packet-loss-large');
  s.claim('even 800 ms views fall behind schedule', large.symptom('off-schedule', 'shipped').value === large.seeds);
  s.given('than 350 ms if 10%', 'all 94', 'from 2024', '20 kB', 'proposals of 100 kB');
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
  s.given('some of 40', 'from 2.5 to 1.045 s', 'Four of the 40');
}

export const consensus = {
  'Which gain should cruise control use?': integralGain,
  'What limits consensus?': limits,
  'When does a shorter timeout take effect?': shorterTimeout,
};
