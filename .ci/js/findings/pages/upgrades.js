// The findings on releases that change results.
import { common, decimals, mean, minutes, outOf, percent, significant, tenths, whole } from '../figures.js';
import { study } from '../studies.js';

/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

/** The names of the two kinds of unverified sealing, as scenarios, sets or conditions. */
export const UNVERIFIED = ['emergency', 'no-approvals'];
export const HARM = 'halt-or-incorrect-seal', HARMS = ['halted', 'incorrect-seal'];
const PROCEDURE_NAMES = ["Flow's guide (`guide`)", 'Fast restarts (`at-height`)', 'Drain (`drain`)'];
const PROCEDURES = ['guide', 'at-height', 'drain'];
const SHARES = [['0.01%', '0.0001'], ['1%', '0.01'], ['100%', '1']];

const required = study('procedures/no-emergency'), emergency = study('procedures/emergency');
const noApprovals = study('procedures/no-approvals'), windows = study('procedures/windows');

/** @param {string} set
 * @param {string} share */
const expectedDowntime = (set, share, one = required) =>
  one.figure('halt-risk.csv', { set, metric: 'expected-downtime', 'chunks-affected': share });

export const riskOfGuide = () =>
  required.figure('halt-risk.csv', { set: 'guide', metric: 'halt-risk', 'chunks-affected': '0.01' });

/** @param {Study} one
 * @param {string} procedure
 * @param {string} share */
const downtime = (one, procedure, share) => one.estimate('sealing-lost', `${procedure}+chunks-affected=${share}`);

/** The share of changed chunks from which a drain loses less time than fast restarts. */
export const drainThreshold = () =>
  common(required.fact('breakEvens').filter(one => one.above === 'drain' && one.below === 'at-height')).share;

/** The share at which fast restarts lose as much as a drain with their operators.
 * Small risks are linear in the share. */
function breakEven() {
  const [low, high] = [0.0001, 0.001];
  const [atLow, atHigh] = [low, high].map(share => expectedDowntime('at-height', String(share)).value);
  const drain = mean(windows.values('sealing-lost', { set: 'within-10s' }));
  return low + (high - low) * (drain - atLow) / (atHigh - atLow);
}

/** @param {Section} s */
function downtimeTable(s) {
  const backlog = study('procedures/backlog');
  /** @param {string} set
   * @param {string} share */
  function cell(set, share, one = required) {
    const lost = expectedDowntime(set, share, one);
    return `${decimals(lost.value < 600 ? 1 : 0, 1 / 60)(lost)} min`;
  }
  s.table(['Changed chunks', ...PROCEDURE_NAMES], () => [
    ...SHARES.map(([label, share]) => [label, ...PROCEDURES.map(set => cell(set, share))]),
    ['1%, and execution is 40 s behind at the height', 'not simulated', cell('at-height', '0.01', backlog),
      cell('drain', '0.01', backlog)],
  ]);
  s.fill`from ${required.seeds} runs per procedure, or ${backlog.seeds} in the last row`;
}

/** @param {Section} s */
function procedures(s) {
  downtimeTable(s);
  /** @param {Study} one */
  const savings = one => SHARES.flatMap(([share]) => ['guide', 'at-height']
    .map(other => downtime(one, other, share).value - downtime(one, 'drain', share).value));
  s.claim('stops sealing for about a minute', SHARES.every(([, at]) => minutes(expectedDowntime('drain', at)) === '1'));
  s.claim('a drain saves little time at best', savings(emergency).every(saved => saved < 60));
  s.claim('a drain is the slowest procedure', savings(noApprovals).every(saved => saved < 0));
  s.fill`Execution pauses for ${whole(required.estimate('execution-paused', 'drain'))} s`;
  s.claim('never paused for over 10 s',
    ['guide', 'at-height'].every(set => required.never('execution-paused', { set })));
  s.fill`CI reaches ${tenths(expectedDowntime('drain', '1').high / 60)} min`;
  s.claim(`none of ${common([emergency.seeds, noApprovals.seeds])} runs per case halted or sealed`,
    emergency.never(HARM) && noApprovals.never(HARM));
  const [guide, fast, drain] = PROCEDURES
    .map(set => whole(mean(emergency.values('emergency-seals', { set: `${set}+chunks-affected=100%` }))));
  s.fill`left ${guide} seals unverified on average. Fast restarts left ${fast} seals unverified, and a drain left
    ${drain}`;
  const [guideStalls, fastStalls] = ['guide', 'at-height']
    .map(set => outOf(emergency.symptom('sealing-stall', downtime(emergency, set, '100%').set)));
  s.fill`sealing stalled in ${guideStalls} runs with Flow's guide, and in ${fastStalls} with fast restarts`;
  s.claim('every run had unverified seals', noApprovals.rows('runs.csv')
    .every(run => noApprovals.symptom('unverified-seals', run.set).value === noApprovals.seeds));
  s.fill`over about ${significant(1, 100)(drainThreshold())}% of chunks`;
  s.fill`more than about ${significant(1, 100)(drainThreshold())}% of chunks`;
  s.claim('is faster if the release changes very few', drainThreshold() > 0.0001);
  s.fill`1% of chunks, the estimated risk of a halt is ${percent(riskOfGuide())}%`;
  s.fill`from about ${significant(1, 100)(breakEven())}%`;
  const outage = common(required.rows('halt-risk.csv').map(row => Number(row['outage [s]'])));
  s.fill`need ${minutes(outage)} min to repair`;
  s.given('within 5 min', 'within 10 s', 'within 1 min', '5 execution nodes and 19 verifiers', 'takes 10 s',
    'needs 8 s', '1.6 transactions', "mainnet's 94");
}

/** @param {Section} s */
function mistakes(s) {
  const late = study('procedures/absent').estimate('sealing-lost', 'drain');
  s.fill`20 min late raised the median downtime to ${whole(late)} s`;
  s.fill`left ${whole(mean(study('procedures/hazards').values('emergency-seals', { set: 'auto-upgrade' })))} seals`;
  s.claim('No drain halted', ['hazards', 'absent'].every(name => study(`procedures/${name}`).never('halted')));
  earlyNodes(s);
}

/** @param {Section} s */
function earlyNodes(s) {
  const early = study('procedures/early');
  s.table(['Early execution nodes, of 5', 'Sealing', 'Drains that halted', 'Drains with an incorrect seal'], () => [
    ['calm', '2', 'Approvals required'], ['four', '4', 'Approvals required'],
    ['four-emergency', '4', 'Emergency sealing'], ['four-no-approvals', '4', 'No approvals'],
  ].map(([condition, ...labels]) => [...labels, ...HARMS.map(harm => outOf(early.count(harm, 'drain', condition)))]));
  s.claim('which unverified sealing does not prevent',
    UNVERIFIED.every(condition => !study('unverified-sealing/early-nodes').never('halted', { condition })));
  s.claim('turns the halt into an incorrect seal', early.count('halted', 'drain', 'four').value === early.seeds
    && UNVERIFIED.every(sealing => early.count('incorrect-seal', 'drain', `four-${sealing}`).value === early.seeds));
  s.claim('Fast restarts do not protect', !early.never('halted', { set: 'at-height' }));
  s.given('1% of chunks');
}

function mechanismRows() {
  const all = ['hcu-today', 'hcu-verifiers-stop', 'hcu-max-version', 'protocol-version']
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
    ['Exists in flow-go for execution rules', ...all.map(one => one.inFlowGo)],
  ];
}

/** @param {Section} s */
function mechanisms(s) {
  s.table(['', "Today's HCU", 'HCU in which verifiers also stop', 'The same, with a maximum version',
    '`protocol-version`'], mechanismRows);
  const early = study('unverified-sealing/early-nodes');
  s.fill`nodes, ${outOf(early.count(HARM, 'hcu'))} runs of today's HCU`;
  s.claim('also protects against nodes', early.never(HARM, { set: 'max-version' }));
  const { unsafe, total } = common(study('late-stop/late-stop-orderings').fact('mechanisms')).execution;
  s.fill`${unsafe} of an execution node's ${total} orderings`;
  s.given('0.42.1', "25 of mainnet's 37 HCUs", 'version (3)');
}

/** @param {Section} s */
function liveApprovals(s) {
  const live = study('live-approvals/live-approvals');
  const sets = [['None', 'no-change'], ['One', 'one-node'], ['All but one', 'all-but-one'],
    ['All at once', 'all-at-once'], ['All in turn, within a minute', 'all-in-turn']];
  s.table(['Nodes set to zero', 'Verifiers work', 'All verifiers fail before the change',
    'All verifiers fail after the change'], () => sets.map(([label, set]) => [`${label} (\`${set}\`)`,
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
  s.claim('To prevent a halt from missing', live.symptom('halt', 'all-but-one', 'stall-after').value === 0);
  s.claim('Sealing then resumed in every run', lagging.symptom('halt', 'restored').value === 0);
  s.fill`a stall of up to ${whole(lagging.symptom('sealing-stall', 'restored').size)} s`;
  s.given('after 1 min');
}

/** @param {string} scenario */
function harmsOf(scenario) {
  const one = study(`unverified-sealing/${scenario}`);
  const settings = ['calm', ...UNVERIFIED];
  const halts = settings.map(sealing => outOf(one.count('halted', 'base', sealing)));
  const sealed = common(settings.map(sealing => one.count('incorrect-seal', 'base', sealing).value));
  return [...halts, `${sealed} of ${one.seeds}`];
}

/** @param {Section} s */
function otherFailures(s) {
  s.table(['If', 'Then', 'Runs that halted with approvals required', 'With emergency sealing', 'With no approvals',
    'Runs with an incorrect seal, under each setting'], () => [
    ['Nodes do not stop at the height, but each switches its rules once the chain tells it that the height has passed',
      'Execution nodes and verifiers switch at different blocks', ...harmsOf('flag-when-known')],
    ['The height is compiled into the release, and a second release postpones it',
      'Execution forks if two of five execution nodes still run the first release', ...harmsOf('height-moved')],
    ['The new rules begin as soon as enough consensus nodes have upgraded',
      'Sealing halts if most execution nodes have not upgraded by then', ...harmsOf('executors-not-asked')],
  ]);
  const migrations = study('migration/migration');
  const [atHeight, beforehand] = ['hcu', 'rolling'].map(strategy => {
    const [usual, migrating] = ['without', 'with']
      .map(migration => mean(migrations.values('execution-lost', { set: `${strategy}+${migration}+1` })));
    return whole(migrating - usual);
  });
  s.fill`A migration of 40 s adds ${atHeight} s, vs ${beforehand} s`;
  s.claim('cannot execute blocks from before', !study('later-processing/history-at-height').never('history-wrong'));
  s.claim('can give clients incorrect answers', !study('scripts/before-the-beacon').never('scripts-wrong'));
  s.claim("any upgrade before the HCU's height", !study('scripts/own-version-passed-over').never('scripts-wrong'));
}

export const upgrades = {
  'Which upgrade procedure loses the least time?': procedures,
  'What can go wrong in a drain?': mistakes,
  'Which other upgrade plans go wrong?': otherFailures,
  'Can operators drop approvals without a restart?': liveApprovals,
  'Which mechanism removes which limitation?': mechanisms,
};
