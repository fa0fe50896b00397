// The findings on latency with new software.
import {
  common, hundredths, inTotal, least, most, percent, significant, tenths, unseenRisk, whole,
} from '../figures.js';
import { study } from '../studies.js';
import { FINAL, SEALED, gainOf, isInconclusive } from './flags.js';

/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

const ranking = study('latency/ranking'), protocol = study('latency/protocol-changes');
const stress = study('latency/stress');
const FAULTS = ['tenth-offline', 'slow-links', 'mute-leaders'];

/** The largest difference between two runs of one set.
 * @param {string} condition */
function spreadUnder(condition) {
  const cells = [ranking, protocol].flatMap(one => one.rows('runs.csv', { condition })
    .flatMap(({ set }) => [FINAL, SEALED].map(metric => one.values(metric, { set, condition }))));
  return most(cells.map(runs => most(runs) - least(runs)));
}

/** @param {Study} one
 * @param {string} set */
const messageRate = (one, set) => one.estimate('messages-per-block', set).value * one.estimate('block-rate', set).value;

/** @param {string} label
 * @param {string} set */
function rankingRow(label, set, one = ranking) {
  const times = ['calm', ...FAULTS].map(network =>
    `${hundredths(one.estimate(FINAL, set, network))} / ${tenths(one.estimate(SEALED, set, network))}`);
  if (set === 'shipped') return [label, ...times, significant(3)(messageRate(one, set))];
  const change = percent(messageRate(one, set) / messageRate(one, 'shipped') - 1);
  return [label, ...times, `${Number(change) > 0 ? '+' : ''}${change}%`];
}

/** @param {Section} s */
function changes(s) {
  s.table(['Change', 'Healthy', 'Offline', 'Slow links', 'Mute leaders', 'Messages per second, healthy'], () => [
    rankingRow('None', 'shipped'),
    ['**Without new software**'],
    rankingRow('Two flags', 'two-flags'),
    rankingRow('600 ms views', 'views-600ms'),
    rankingRow('Two flags and 600 ms views', 'flags-and-views'),
    ['**With a release that nodes install one by one**'],
    rankingRow('`KI` 0.06', 'lower-gain'),
    rankingRow('`build-late`', 'build-late'),
    rankingRow('Two flags, `KI` 0.06 and `build-late`', 'flags-gain-late'),
    rankingRow('The new-software set', 'proposed'),
    ['**With a protocol change**'],
    rankingRow('Early finality and a 1.5 s timeout', 'early-finality', protocol),
    rankingRow('All of the above, and reputation', 'everything', protocol),
  ]);
  const saved = ranking.estimate(SEALED, 'flags-and-views').value - ranking.estimate(SEALED, 'proposed').value;
  s.fill`600 ms views in place, a lower gain and a new consensus rule cut the time to seal by another
    ${tenths(saved)} s`;
  s.fill`finalizes ${percent(gainOf(ranking, 'proposed'))}% sooner than the defaults, and seals
    ${percent(gainOf(ranking, 'proposed', 'calm', SEALED))}% sooner`;
  s.fill`only ${common([ranking.seeds, protocol.seeds])} runs of 250 measured views`;
  s.fill`up to ${tenths(spreadUnder('calm'))} s in a healthy network, and by up to
    ${tenths(most(FAULTS.map(spreadUnder)))} s`;
  s.fill`finality by ${percent(gainOf(ranking, 'flags-gain-late'))}%, and the time to a seal by
    ${percent(gainOf(ranking, 'flags-gain-late', 'calm', SEALED))}%`;
  limits(s);
  s.given('`KI` 0.06', 'value of 0.6', '10% of the consensus', '300 ms longer');
}

/** @param {Section} s */
function limits(s) {
  const late = study('latency/ship-build-late'), slow = study('latency/slow-leaders');
  const early = study('rules/short-views').change('wait-to-finality-p50', 'early-finality');
  const usual = study('rules/ordinary-outages').change('wait-to-finality-p50', 'reputation');
  const disputes = study('rules/ship-reputation').count('leader-disputes', 'rolling+all+0');
  const failed = slow.estimate('lost-views', 'early-finality');
  s.fill`gains only ${hundredths(-early.value)} s with views of 300 ms`;
  s.fill`makes ${whole(failed.value)} of 1,000 views fail`;
  s.fill`about the leader in ${inTotal(disputes)} runs`;
  s.claim('did no harm', late.never('diverged-run') && late.never('halted'));
  s.fill`with only ${late.seeds} runs, the true risk could still be up to ${percent(unseenRisk(late.seeds))}%`;
  s.claim('does not lower the median latency', tenths(usual) === '0.0');
  s.claim('can skip every turn', slow.estimate('block-share-min', 'with-reputation').value === 0);
}

/** @param {Section} s */
function otherConditions(s) {
  const fresh = study('latency/confirmation');
  const [toFinality, toSeal] = [FINAL, SEALED].map(metric => -fresh.change(metric, 'proposed').value);
  s.fill`In ${fresh.seeds} runs of a healthy network, finality came ${hundredths(toFinality)} s sooner`;
  s.fill`the seal ${tenths(toSeal)} s sooner`;
  s.claim('did not make more views fail',
    fresh.rows('changes.csv', { metric: 'lost-views' }).every(change => Number(change.value) <= 0));
  s.table(['Condition', 'Finality comes sooner by', 'Runs per case'], () => [...variantRows(), ...stressRows()]);
  s.claim('speed up finality under most kinds of stress',
    stress.rows('changes.csv', { metric: FINAL }).every(change => Number(change.value) < 0));
  s.fill`It is ${percent(gainOf(study('latency/slow-clusters'), 'proposed', 'build-700ms'))}% at 700 ms, and
    ${percent(gainOf(study('latency/peak-load'), 'proposed', 'deduplication'))}% with the building time of 62`;
  longOutage(s);
  lostQuorum(s);
  evenShorterViews(s);
}

/** @param {Section} s */
function longOutage(s) {
  const one = study('latency/long-outage'), change = one.change(FINAL, 'proposed');
  s.claim('every run stalled with either setting',
    ['shipped', 'proposed'].every(set => one.symptom('finalization-stall', set).value === one.seeds));
  s.claim('While 25% of the consensus nodes stay offline, stalls dominate and the gain is inconclusive',
    isInconclusive(change) && one.symptom('finalization-stall', 'proposed').value === one.seeds);
  s.fill`change of the median is ${tenths(change.value)} s, which`;
  s.fill`its 90% CI begins at ${tenths(change.low)} s`;
  s.claim('has no upper end', !Number.isFinite(change.high));
  s.fill`was slower in ${change.pairs - change.lower} of ${change.pairs} runs`;
  s.fill`and ${one.symptom('halt', 'proposed').value} of its runs ended in a halt`;
  const [usual, changed] = ['shipped', 'proposed'].map(set => one.values('longest-finality-gap', { set }));
  s.claim('equally long with both settings', usual.every((gap, i) => Math.abs(gap - changed[i]) < 1));
  s.fill`lasted up to ${tenths(most(usual) / 60)} min`;
  s.given('25% of the consensus nodes offline for an hour', 'has 30 nodes, of which 20');
}

/** @param {Section} s */
function lostQuorum(s) {
  const outage = study('latency/outage');
  const [during, recovery, after] = ['during', 'recovery', 'after']
    .map(period => outage.change(`${FINAL}:${period}`, 'proposed'));
  s.fill`In ${outage.seeds} further runs, 40% of the consensus nodes are offline for 30 s`;
  s.claim('shows no significant gain', during.verdict === 'undecided');
  s.fill`comes ${hundredths(-recovery.value)} s sooner in the recovery, and ${hundredths(-after.value)} s sooner after`;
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
