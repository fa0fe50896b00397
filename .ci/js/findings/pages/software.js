// The findings on latency with new software.
import { common, hundredths, inTotal, least, most, tenths, whole } from '../figures.js';
import { study } from '../studies.js';
import { FINAL, SEALED, gainOf, isInconclusive } from './flags.js';

/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

const ranking = study('latency/ranking'), protocol = study('latency/protocol-changes');
const stress = study('latency/stress');
const NETWORKS = ['calm', 'tenth-offline'];

/** The largest difference between two runs of one set.
 * @param {string} condition */
function spreadUnder(condition) {
  const cells = [ranking, protocol].flatMap(one => one.rows('runs.csv', { condition })
    .flatMap(({ set }) => [FINAL, SEALED].map(metric => one.values(metric, { set, condition }))));
  return most(cells.map(runs => most(runs) - least(runs)));
}

/** @param {string} label
 * @param {string} set */
function rankingRow(label, set, one = ranking) {
  return [label, ...NETWORKS.map(network =>
    `${hundredths(one.estimate(FINAL, set, network))} / ${tenths(one.estimate(SEALED, set, network))}`)];
}

/** @param {Section} s */
function changes(s) {
  s.table(['Change', 'Healthy', '10% of consensus nodes are offline'], () => [
    rankingRow('None', 'shipped'),
    rankingRow('Two flags and 600 ms views', 'flags-and-views'),
    rankingRow('`KI` 0.06', 'lower-gain'),
    rankingRow('`build-late`', 'build-late'),
    rankingRow('Two flags, `KI` 0.06 and `build-late`', 'flags-gain-late'),
    rankingRow('The new-software set', 'proposed'),
    rankingRow('Early finality and a 1.5 s timeout', 'early-finality', protocol),
    rankingRow('All changes, with reputation', 'everything', protocol),
  ]);
  const saved = ranking.estimate(SEALED, 'flags-and-views').value - ranking.estimate(SEALED, 'proposed').value;
  s.fill`600 ms views in place, a lower gain and a new consensus rule cut the time to seal by another
    ${tenths(saved)} s`;
  s.fill`only ${common([ranking.seeds, protocol.seeds])} runs of 250 measured views`;
  const [healthy, offline] = NETWORKS.map(network => tenths(spreadUnder(network)));
  s.fill`up to ${healthy} s in a healthy network, and by up to ${offline} s`;
  limits(s);
  s.given('`KI` 0.06');
}

/** @param {Section} s */
function limits(s) {
  const slow = study('latency/slow-leaders');
  const usual = study('rules/ordinary-outages').change('wait-to-finality-p50', 'reputation');
  const disputes = study('rules/ship-reputation').count('leader-disputes', 'rolling+all+0');
  const failed = slow.estimate('lost-views', 'early-finality');
  s.fill`makes ${whole(failed.value)} of 1,000 views fail`;
  s.fill`about the leader in ${inTotal(disputes)} runs`;
  s.claim('does not lower the median latency', tenths(usual) === '0.0');
  s.claim('can skip every turn', slow.estimate('block-share-min', 'with-reputation').value === 0);
}

/** @param {Section} s */
function otherConditions(s) {
  s.table(['Condition', 'Finality comes sooner by', 'Runs per case'], () => [...variantRows(), ...stressRows()]);
  s.claim('speed up finality under most kinds of stress',
    stress.rows('changes.csv', { metric: FINAL }).every(change => Number(change.value) < 0));
  longOutage(s);
  lostQuorum(s);
  evenShorterViews(s);
}

/** @param {Section} s */
function longOutage(s) {
  const one = study('latency/long-outage'), change = one.change(FINAL, 'proposed');
  s.claim('While 25% of the consensus nodes stay offline, stalls dominate and the gain is inconclusive',
    isInconclusive(change) && one.symptom('finalization-stall', 'proposed').value === one.seeds);
  s.fill`was slower in ${change.pairs - change.lower} of ${change.pairs} runs`;
  s.fill`and ${one.symptom('halt', 'proposed').value} of its runs ended in a halt`;
  s.given('20 consensus nodes');
}

/** @param {Section} s */
function lostQuorum(s) {
  const one = study('latency/outage');
  s.fill`In ${one.seeds} runs that lost the quorum for 30 s`;
  s.claim('no significant gain during that outage', one.change(`${FINAL}:during`, 'proposed').verdict === 'undecided');
}

function variantRows() {
  const variants = study('latency/assumptions').rows('sensitivity.csv')
    .filter(variant => !variant.assumption.startsWith('all'));
  const slow = common(variants.filter(variant => variant.instead === '700ms'));
  const gains = variants.filter(variant => variant !== slow).map(variant => -Number(variant.answer));
  const runs = common(variants.map(variant => variant.n));
  return [
    ['A collection takes 700 ms to build', `${tenths(-Number(slow.answer))} s`, runs],
    ['Each other assumption, one at a time', `${tenths(least(gains))} to ${tenths(most(gains))} s`, runs],
  ];
}

const stressRows = () => [
  ['slow-collectors', '20% of the collection nodes send 300 ms late'],
  ['slow-building', 'A leader needs 300 ms to build a block'],
  ['busy', 'Clients send 20 transactions per second, and nodes are slower'],
  ['slow-execution', 'A block takes 650 ms to execute'],
].map(([network, label]) =>
  [label, `${hundredths(-stress.change(FINAL, 'proposed', network).value)} s`, whole(stress.seeds)]);

/** @param {Section} s */
function evenShorterViews(s) {
  const shorter = study('latency/views-500ms');
  const [software, views] = ['proposed', 'views-500ms']
    .map(set => [FINAL, SEALED].map(metric => gainOf(shorter, set, 'calm', metric)));
  s.claim(`In ${shorter.seeds} runs, the two flags with 500 ms views gained almost as much`,
    views.every((share, i) => share > 0.8 * software[i]));
  s.given('500 ms views');
}

export const software = {
  'What would new software add?': changes,
  'Does the gain hold under other conditions?': otherConditions,
};
