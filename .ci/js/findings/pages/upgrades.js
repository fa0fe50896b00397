// The findings on releases that change results.
import {
  common, decimals, mean, minutes, outOf, percent, significant, sum, tenths, unseenRisk, whole,
} from '../figures.js';
import { study } from '../studies.js';

/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

/** The names of the two kinds of unverified sealing, as scenarios, sets or conditions. */
export const UNVERIFIED = ['emergency', 'no-approvals'];
export const HARM = 'halt-or-incorrect-seal';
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

/** @param {Study} one
 * @param {string} procedure
 * @param {string} share */
function downtimeCell(one, procedure, share) {
  const lost = downtime(one, procedure, share), stalls = one.symptom('sealing-stall', lost.set);
  const digits = lost.value === 0 ? whole : tenths;
  return digits.withInterval(lost, ' s') + (stalls.value > 0 ? `; ${outOf(stalls)} runs stall` : '');
}

/** @param {string} sealing
 * @param {Study} one */
const downtimeRows = (sealing, one) => SHARES.map(([share]) =>
  [`${sealing} (median)`, share, ...PROCEDURES.map(procedure => downtimeCell(one, procedure, share))]);

/** The share at which fast restarts lose as much as a drain with their operators.
 * Small risks are linear in the share. */
function breakEven() {
  const [low, high] = [0.0001, 0.001];
  const [atLow, atHigh] = [low, high].map(share => expectedDowntime('at-height', String(share)).value);
  const drain = mean(windows.values('sealing-lost', { set: 'within-10s' }));
  return low + (high - low) * (drain - atLow) / (atHigh - atLow);
}

/** @param {Section} s */
function procedures(s) {
  s.table(['Sealing', 'Changed chunks', "Flow's guide (`guide`)", 'Fast restarts (`at-height`)',
    'Drain (`drain`)'], () => [
    ...SHARES.map(([label, share]) => ['Approvals required (mean)', label, ...PROCEDURES.map(set => {
      const lost = expectedDowntime(set, share);
      return `${decimals(lost.value < 600 ? 1 : 0, 1 / 60)(lost)} min`;
    })]),
    ...downtimeRows('Emergency sealing', emergency),
    ...downtimeRows('No approvals', noApprovals),
  ]);
  /** @param {Study} one */
  const savings = one => SHARES.flatMap(([share]) => ['guide', 'at-height']
    .map(other => downtime(one, other, share).value - downtime(one, 'drain', share).value));
  s.claim('stops sealing for about a minute', SHARES.every(([, at]) => minutes(expectedDowntime('drain', at)) === '1'));
  s.claim('a drain saves little time at best', savings(emergency).every(saved => saved < 60));
  s.claim('a drain is the slowest procedure', savings(noApprovals).every(saved => saved < 0));
  s.fill`Execution pauses for ${whole(required.estimate('execution-paused', 'drain'))} s`;
  s.claim('never paused for over 10 s',
    ['guide', 'at-height'].every(set => required.never('execution-paused', { set })));
  s.fill`from ${required.seeds} runs per procedure`;
  s.fill`CI reaches ${tenths(expectedDowntime('drain', '1').high / 60)} min`;
  s.fill`medians of ${common([emergency.seeds, noApprovals.seeds])} runs with 90% CIs`;
  s.claim('No run in these rows halted or sealed', emergency.never(HARM) && noApprovals.never(HARM));
  const [guide, fast, drain] = PROCEDURES
    .map(set => whole(mean(emergency.values('emergency-seals', { set: `${set}+chunks-affected=100%` }))));
  s.fill`left ${guide} seals unverified on average. Fast restarts left ${fast} seals unverified, and a drain left
    ${drain}`;
  s.claim('every run had unverified seals', noApprovals.rows('runs.csv')
    .every(run => noApprovals.symptom('unverified-seals', run.set).value === noApprovals.seeds));
  s.fill`downtime is ${whole(windows.estimate('sealing-lost', 'within-10s'))} s if`;
  s.fill`and ${whole(windows.estimate('sealing-lost', 'within-5m'))} s if they need 5 min`;
  const even = common(required.fact('breakEvens').filter(one => one.above === 'drain' && one.below === 'at-height'));
  s.fill`more than about ${significant(1, 100)(even.share)}% of chunks`;
  s.claim('is faster if the release changes very few', even.share > 0.0001);
  s.fill`1% of chunks, the estimated risk of a halt is ${percent(riskOfGuide())}%`;
  const [behind, drained] = ['at-height', 'drain']
    .map(set => expectedDowntime(set, '0.01', study('procedures/backlog')));
  s.fill`40 s behind at the height and 1% of chunks change. Fast restarts then have a downtime of ${minutes(behind)}
    min, vs ${tenths(drained.value / 60)} min`;
  s.fill`from about ${significant(1, 100)(breakEven())}%`;
  const outage = common(required.rows('halt-risk.csv').map(row => Number(row['outage [s]'])));
  s.fill`need ${minutes(outage)} min to repair`;
  mistakes(s);
  s.given('within 5 min', 'within 10 s', 'within 1 min', '5 execution nodes and 19 verifiers', 'takes 10 s',
    'needs 8 s', '1.6 transactions', 'lasted 240 min', "mainnet's 94");
}

/** @param {Section} s */
function mistakes(s) {
  const hazards = study('procedures/hazards'), absent = study('procedures/absent'), early = study('procedures/early');
  s.claim('No drain halted', hazards.never('halted') && absent.never('halted'));
  s.fill`only ${absent.seeds} or ${hazards.seeds} runs`;
  s.fill`verifiers, ${whole(mean(hazards.values('emergency-seals', { set: 'auto-upgrade' })))} blocks were sealed`;
  s.fill`20 min late, the downtime was ${minutes(absent.estimate('sealing-lost'))} min, and
    ${whole(mean(absent.values('emergency-seals')))} blocks`;
  s.fill`1% of chunks changed, ${outOf(early.count('halted', 'drain'))} runs halted`;
  s.claim('which unverified sealing does not prevent',
    UNVERIFIED.every(condition => !study('unverified-sealing/early-nodes').never('halted', { condition })));
  s.claim('every run halted if', early.count('halted', 'drain', 'four').value === early.seeds);
  s.claim("every run sealed the four nodes' incorrect results",
    UNVERIFIED.every(sealing => early.count('incorrect-seal', 'drain', `four-${sealing}`).value === early.seeds));
  s.claim('Fast restarts do not protect', !early.never('halted', { set: 'at-height' }));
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
  const [usual, capped] = ['hcu', 'max-version']
    .map(set => ['calm', ...UNVERIFIED].map(sealing => early.count(HARM, set, sealing).value));
  s.fill`${usual[0]} of ${early.seeds} runs halted or sealed an incorrect result. A maximum version cut that to
    ${capped[0]} of ${early.seeds} runs`;
  s.claim('Neither kind of unverified sealing changed these counts',
    [usual, capped].every(counts => new Set(counts).size === 1));
  const { unsafe, total } = common(study('late-stop/late-stop-orderings').fact('mechanisms')).execution;
  s.fill`${unsafe} of an execution node's ${total} orderings`;
  s.given('0.42.1', "25 of mainnet's 37 HCUs", 'version (3)');
}

const starts = study('risk-per-start/risk-per-start');
export const chunkRate = () => tenths(starts.fact('chunksPerSecond'));

/** @param {number} share The share of changed chunks. */
export const riskCurveOf = share =>
  common(starts.fact('riskCurves').filter(curve => Math.abs(curve.share / share - 1) < 0.001));

/** A risk in percent that never reads as certain, rounded as FlowSim prints it.
 * @param {number} risk */
export function formulaRisk(risk) {
  if (risk > 0.99) return 'over 99';
  if (risk < 0.00095) return decimals(2, 100)(risk);
  return decimals(risk < 0.0995 ? 1 : 0, 100)(risk);
}

/** @param {number} share */
function riskRow(share) {
  const curve = riskCurveOf(share);
  return [`${significant(1, 100)(share)}%`, ...curve.risks.map(risk => `${formulaRisk(risk)}%`),
    `${curve.censored > 0 ? 'at least ' : ''}${curve.diverged} of ${curve.starts}`, tenths(curve.expected)];
}

/** @param {Section} s */
function exposedStarts(s) {
  s.table(['Changed chunks', 'Data ends 1 min before the height', '10 min', '1 h', '1 day',
    'Simulated starts that diverged', 'Expected by the formula'], () => [0.000001, 0.00001, 0.0001].map(riskRow));
  s.fill`about ${chunkRate()} chunks per second`;
  s.fill`in ${starts.seeds} runs per row`;
  s.fill`md) ${starts.fact('compression')} times`;
  const [diverged, exposed] = ['events', 'total'].map(column => common(study('unverified-sealing/restores')
    .rows('estimates.csv', { metric: 'diverged-per-exposed-start' }).map(row => row[column])));
  s.fill`with or without it, ${diverged} of ${exposed} exposed starts`;
  s.claim('no execution node diverged in any other situation',
    starts.fact('exposure').every(arm => arm.otherDiverged === 0));
  s.given('1 − (1 − p)', '1.6 transactions');
}

/** @param {Section} s */
function twoDays(s) {
  const today = study('two-days-by-operator/two-days-by-operator'), other = study('mainnet-upgrade/hcu-or-rolling');
  const { fromSeconds, untilSeconds } = other.fact('window');
  const twoDigits = significant(2).withInterval;
  /** @param {Study} one
   * @param {string} [set] */
  const cells = (one, set) => [
    twoDigits(one.estimate('diverged-per-upgrade', set)), twoDigits(one.estimate('exposed-starts', set)),
    percent.withInterval(one.estimate('diverged-per-exposed-start', set), '%'), outOf(one.count('halted', set)),
  ];
  s.table(['Strategy', 'Diverged execution nodes per upgrade, of 7', 'Exposed starts per upgrade',
    'Risk per exposed start', 'Runs that halted'], () => [
    ['HCU, as in flow-go', ...cells(today)],
    ['HCU in which verifiers also stop at the height', ...cells(other, 'hcu')],
    [`\`rolling\`, over the ${tenths((untilSeconds - fromSeconds) / 3600)} h observed`,
      twoDigits(other.estimate('diverged-per-upgrade', 'rolling')), 'not applicable', '',
      outOf(other.count('halted', 'rolling'))],
  ]);
  const exposures = [today.estimate('exposed-starts'), other.estimate('exposed-starts', 'hcu')];
  s.claim('the same exposed starts', exposures[0].value === exposures[1].value);
  s.fill`a minute or more in ${outOf(other.symptom('collection-stall', 'hcu'))} runs`;
  s.claim('access nodes were offline', other.fact('collectionOutageCause') === 'unavailable-access-nodes');
  s.fill`Sealing stalled in ${outOf(other.symptom('sealing-stall', 'hcu'))} runs`;
  rareHalts(s);
  const changedPerDay = today.fact('chunksPerSecond') * 86_400 * 0.00001;
  for (const phrase of ['about two a day', 'two chunks a day']) s.claim(phrase, whole(changedPerDay) === '2');
  const { kinds: { restore, join, restart }, otherDiverged } = common(today.fact('exposure'));
  s.claim('These routine restarts were never exposed', !restart && otherDiverged === 0);
  s.claim('its runs often halted', other.count('halted', 'rolling').value > other.seeds / 2);
  const perUpgrade = decimals(2, 1 / today.seeds);
  s.fill`restores caused ${perUpgrade(restore.starts)} exposed starts and ${perUpgrade(restore.diverged)} diverged
    nodes`;
  s.fill`In ${join.starts} of ${today.seeds} runs, it starts with the new software`;
  s.fill`early joins caused ${perUpgrade(join.diverged)} diverged nodes`;
  s.fill`happened in ${whole(today.symptom('stuck-nodes'))} of the ${today.seeds} runs`;
  s.claim('No run of that HCU halted', today.never('halted'));
  s.fill`could be up to ${percent(unseenRisk(today.seeds))}%`;
  s.fill`actions ${today.fact('compression')} times shorter`;
  s.given('0.001% of chunks', 'every 10 days', 'every 30 days', '7 execution nodes and 19 verifiers', 'factor of 18',
    'factor of 8', 'within 10 s', 'up to 2.6 days');
}

/** @param {Section} s */
function rareHalts(s) {
  const halts = study('mainnet-upgrade/two-days-halts').fact('screenedHalts');
  const strata = halts.strata.filter(one => one.fewestLost >= 3);
  s.fill`predict that ${significant(2, 100)(sum(strata.map(one => one.weight)))}% of its upgrades`;
  s.fill`We simulated ${sum(strata.map(one => one.runs))} upgrades with such a schedule`;
  s.claim('and none halted', strata.every(one => one.events === 0));
  s.fill`under ${Math.ceil(10_000 * sum(strata.map(one => one.high)))} halts per 10,000`;
  s.fill`a halt is under ${Math.ceil(100 * halts.high)}%`;
}

/** @param {Section} s */
function liveApprovals(s) {
  const live = study('live-approvals/live-approvals');
  const sets = [['None', 'no-change'], ['One', 'one-node'], ['All at once', 'all-at-once'],
    ['All in turn, within a minute', 'all-in-turn']];
  s.table(['Nodes set to zero', 'Verifiers work', 'All verifiers fail before the change',
    'All verifiers fail after the change'], () => sets.map(([label, set]) => [`${label} (\`${set}\`)`,
    ...['calm', 'stall-before', 'stall-after'].map(condition => outOf(live.symptom('halt', set, condition)))]));
  s.claim('Only before sealing stalls',
    sets.every(([, set]) => live.symptom('halt', set, 'stall-before').value === live.seeds));
  s.claim('never on all consensus nodes', live.symptom('halt', 'all-at-once').value > 0);
  s.claim('Seals are then unverified', !live.never('unverified-seals', { set: 'one-node', condition: 'calm' }));
  const lagging = study('live-approvals/verifiers-lag');
  s.fill`changing all nodes in turn halted ${outOf(lagging.symptom('halt', 'all-in-turn'))} runs`;
  s.claim('No run halted without the change, or with one node unchanged',
    ['no-change', 'all-but-one'].every(set => lagging.symptom('halt', set).value === 0));
  s.claim('That ended every such halt', lagging.symptom('halt', 'restored').value === 0);
  s.given('after 1 min');
}

export const upgrades = {
  'Which upgrade procedure loses the least time?': procedures,
  'Can operators drop approvals without a restart?': liveApprovals,
  'Which mechanism removes which limitation?': mechanisms,
  'How often do rolling or rejoining nodes diverge?': exposedStarts,
  'How many nodes diverge in one upgrade?': twoDays,
};
