// The findings on releases that change results.
import { common, decimals, mean, minutes, outOf, percent, significant, whole } from '../figures.js';
import { study } from '../studies.js';

/** @import { Fillers } from '../page.js' */
/** @import { Section } from '../section.js' */

export const HARM = 'halt-or-incorrect-seal', HARMS = ['halted', 'incorrect-seal'];
const PROCEDURE_NAMES = ["Flow's guide", 'Fast restarts', 'Drain'];
const PROCEDURES = ['guide', 'at-height', 'drain'];
const SHARES = ['0.01%', '1%', '100%'];

const mainnet = study('procedures/mainnet'), required = study('procedures/all-require');

/** @param {string} set
 * @param {string} share */
const expectedDowntime = (set, share, one = required) =>
  one.figure('halt-risk.csv', { set, metric: 'expected-downtime', 'chunks-affected': share });

const riskOfGuide = () =>
  required.figure('halt-risk.csv', { set: 'guide', metric: 'halt-risk', 'chunks-affected': '0.01' });

/** @param {string} procedure
 * @param {string} share */
const downtime = (procedure, share) => mainnet.estimate('sealing-lost', `${procedure}+chunks-affected=${share}`);

/** The share of changed chunks from which a drain loses less time than fast restarts. */
const drainThreshold = () =>
  common(required.fact('breakEvens').filter(one => one.above === 'drain' && one.below === 'at-height')).share;

/** The share at which fast restarts lose as much as a drain with their operators.
 * Small risks are linear in the share. */
function breakEven() {
  const [low, high] = [0.0001, 0.001];
  const [atLow, atHigh] = [low, high].map(share => expectedDowntime('at-height', String(share)).value);
  const drain = mean(study('procedures/windows').values('sealing-lost', { set: 'within-10s' }));
  return low + (high - low) * (drain - atLow) / (atHigh - atLow);
}

/** @param {string} set */
function expectedMinutes(set, one = required) {
  const lost = expectedDowntime(set, '0.01', one);
  return decimals(lost.value < 600 ? 1 : 0, 1 / 60)(lost);
}

/** @param {Section} s */
function procedures(s) {
  s.table(['Changed chunks', ...PROCEDURE_NAMES], () => [
    ...SHARES.map(share => [share, ...PROCEDURES.map(set => `${whole(downtime(set, share))} s`)]),
    ['1%, if all nodes require approvals', ...PROCEDURES.map(set => `${expectedMinutes(set)} min`)],
  ]);
  s.claim('do not drain', SHARES.every(share => downtime('guide', share).value < downtime('drain', share).value));
  s.claim(`none of ${mainnet.seeds} runs per case halted or sealed`, mainnet.never(HARM));
  s.fill`from ${required.seeds} runs. For Flow's guide, that risk is ${percent(riskOfGuide())}%`;
  s.fill`over about ${significant(1, 100)(drainThreshold())}% of chunks`;
  s.fill`from about ${significant(1, 100)(breakEven())}%`;
  const [fast, drain] = ['at-height', 'drain'].map(set => expectedMinutes(set, study('procedures/backlog')));
  s.fill`they lose ${fast} min at 1% of chunks, and a drain ${drain} min`;
  const outage = common(required.rows('halt-risk.csv').map(row => Number(row['outage [s]'])));
  s.fill`need ${minutes(outage)} min to repair`;
  s.given('within 5 min', 'within 10 s', 'within 1 min', '40 s behind');
}

/** @param {Section} s */
function mistakes(s) {
  const late = study('procedures/absent').estimate('sealing-lost', 'drain');
  s.fill`20 min late raised the median downtime to ${whole(late)} s`;
  const unverified = mean(study('procedures/hazards').values('emergency-seals', { set: 'auto-upgrade' }));
  s.fill`left ${whole(unverified)} seals unverified`;
  s.claim('without a halt', ['hazards', 'absent'].every(name => study(`procedures/${name}`).never('halted')));
  earlyNodes(s);
}

/** @param {Section} s */
function earlyNodes(s) {
  const early = study('procedures/early');
  s.table(['Early execution nodes, of 5', 'Approvals', 'Drains that halted', 'Drains with an incorrect seal'], () => [
    ['calm', '2', 'As on mainnet'], ['four', '4', 'As on mainnet'], ['four-all-require', '4', 'Required by all nodes'],
  ].map(([condition, ...labels]) => [...labels, ...HARMS.map(harm => outOf(early.count(harm, 'drain', condition)))]));
  s.claim('Fast restarts do not protect', !early.never('halted', { set: 'at-height' }));
  s.given('1% of chunks');
}

function mechanismRows() {
  const all = ['hcu-today', 'hcu-max-version', 'protocol-version']
    .map(name => common(study('scenarios/limitations').fact('mechanisms').filter(one => one.name === name)));
  /** @param {number} limitation */
  const removes = limitation => all.map(one => one.removes.includes(limitation) ? 'yes' : 'no');
  /** @param {'execution' | 'verification'} role */
  const unsafe = role => all.map(one => `${one[role].unsafe} of ${one[role].total}`);
  return [
    ['Can upgrade every role', ...removes(1)],
    ['No operator must act at a set time', ...removes(2)],
    ['Stops a new node that joins with software that is too old', ...removes(3)],
    ['Keeps new software from applying its rules to old blocks', ...removes(4)],
    ['Execution pause, if a node needs 20 s to switch software', ...all.map(one => `${whole(one.pausedSeconds)} s`)],
    ['Unsafe orderings of an execution node', ...unsafe('execution')],
    ['Unsafe orderings of a verifier', ...unsafe('verification')],
  ];
}

/** @param {Section} s */
function mechanisms(s) {
  s.table(['', "Today's HCU", 'Maximum version, and verifiers also stop', '`protocol-version`'],
    mechanismRows);
  s.claim("only today's HCU exists there", study('scenarios/limitations').fact('mechanisms')
    .every(one => (one.inFlowGo === 'yes') === (one.name === 'hcu-today')));
  const { unsafe, total } = common(study('late-stop/late-stop-orderings').fact('mechanisms')).execution;
  s.fill`${unsafe} of an execution node's ${total} orderings`;
  s.given("25 of mainnet's 37 HCUs", 'version (3)');
}

/** @param {Section} s */
function liveApprovals(s) {
  const live = study('live-approvals/live-approvals');
  const sets = [['None', 'no-change'], ['One', 'one-node'], ['All but one', 'all-but-one'],
    ['All at once', 'all-at-once'], ['All in turn, within a minute', 'all-in-turn']];
  s.table(['Nodes set to zero', 'Verifiers work', 'All verifiers fail before the change',
    'All verifiers fail after the change'], () => sets.map(([label, set]) => [label,
    ...['calm', 'stall-before', 'stall-after'].map(condition => outOf(live.symptom('halt', set, condition)))]));
  s.claim('Only before sealing stalls',
    sets.every(([, set]) => live.symptom('halt', set, 'stall-before').value === live.seeds));
  s.claim('never on all consensus nodes', live.symptom('halt', 'all-at-once').value > 0);
  s.claim('Seals are unverified after', !live.never('unverified-seals', { set: 'one-node', condition: 'calm' }));
  const lagging = study('live-approvals/verifiers-lag');
  s.fill`it then halted sealing in ${outOf(lagging.symptom('halt', 'all-in-turn'))} runs`;
  s.claim('Taking turns is not enough', lagging.symptom('halt', 'all-in-turn').value > 0);
  s.claim('keep at least one unchanged',
    ['no-change', 'all-but-one'].every(set => lagging.symptom('halt', set).value === 0));
  const [unchanged, dropped] = ['no-change', 'one-node']
    .map(set => outOf(study('live-approvals/for-an-hcu').symptom('halt', set)));
  s.fill`upgrade late, sealing halted in ${unchanged} runs`;
  s.fill`nodes, it halted in ${dropped}`;
  s.claim('Sealing then resumed in every run', lagging.symptom('halt', 'restored').value === 0);
}

/** @param {string} scenario */
const harmsOf = scenario => HARMS.map(harm => outOf(study(`rule-switches/${scenario}`).count(harm, 'base')));

/** @param {Section} s */
function otherFailures(s) {
  s.table(['Plan', 'Runs that halted', 'Runs with an incorrect seal'], () => [
    ['Each node switches its rules once it learns that the height has passed', ...harmsOf('flag-when-known')],
    ['A second release postpones a compiled-in height, and two of five execution nodes still run the first',
      ...harmsOf('height-moved')],
    ['The new rules begin once enough consensus nodes have upgraded, but most execution nodes have not',
      ...harmsOf('executors-not-asked')],
  ]);
  s.claim('every run of all three halts', ['flag-when-known', 'height-moved', 'executors-not-asked'].every(name =>
    study(`rule-switches/${name}`).values('halted', { condition: 'all-require' }).every(halted => halted > 0)));
  s.claim('cannot execute blocks from before', !study('later-processing/history-at-height').never('history-wrong'));
  s.claim('can give clients incorrect answers', !study('scripts/before-the-beacon').never('scripts-wrong'));
}

/** @type {Fillers} */
export const upgrades = {
  'Releases that change results': s =>
    s.given('5 execution nodes and 19 verifiers', 'takes 10 s', 'needs 8 s', '1.6 transactions'),
  'Which upgrade procedure loses the least time?': procedures,
  'What can go wrong in a drain?': mistakes,
  'Which other upgrade plans go wrong?': otherFailures,
  'Can operators drop approvals without a restart?': liveApprovals,
  'Which mechanism removes which limitation?': mechanisms,
};
