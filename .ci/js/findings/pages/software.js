// The findings on latency with new software.
import {
  common, hundredths, least, mean, most, outOf, percent, significant, tenths, unseenRisk, whole,
} from '../figures.js';
import { study } from '../studies.js';
import { FINAL, SEALED, gainOf } from './flags.js';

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
    rankingRow('The proposed set', 'proposed'),
    ['**With a protocol change**'],
    rankingRow('Early finality and a 1.5 s timeout', 'early-finality', protocol),
    rankingRow('All of the above, and reputation', 'everything', protocol),
  ]);
  const saved = ranking.estimate(SEALED, 'flags-and-views').value - ranking.estimate(SEALED, 'proposed').value;
  s.fill`600 ms views in place, two small changes to flow-go cut the time to seal by another ${tenths(saved)} s`;
  s.fill`finalizes ${percent(gainOf(ranking, 'proposed'))}% sooner than the defaults, and seals
    ${percent(gainOf(ranking, 'proposed', 'calm', SEALED))}% sooner`;
  s.fill`only ${common([ranking.seeds, protocol.seeds])} runs of 250 measured views`;
  s.fill`up to ${tenths(spreadUnder('calm'))} s in a healthy network, and by up to
    ${tenths(most(FAULTS.map(spreadUnder)))} s`;
  limits(s);
  s.given('`KI` 0.06', 'value of 0.6', '10% of the consensus', '300 ms longer');
}

/** @param {Section} s */
function limits(s) {
  const late = study('latency/ship-build-late'), slow = study('latency/slow-leaders');
  s.claim('20 consensus nodes adopted it one by one, no node diverged and no run halted',
    late.never('diverged-run') && late.never('halted'));
  s.fill`With only ${late.seeds} runs, the true risk could still be up to ${percent(unseenRisk(late.seeds))}%`;
  s.fill`300 ms views, it shortens the wait for a finalized block by only
    ${hundredths(-study('rules/short-views').change('wait-to-finality-p50', 'early-finality').value)} s`;
  s.fill`40 consensus nodes and slow links, ${whole(slow.estimate('lost-views', 'early-finality'))} of 1,000 views
    fail`;
  s.fill`the leader in ${outOf(study('rules/ship-reputation').count('leader-disputes', 'rolling+all+0'))} runs`;
  const usual = study('rules/ordinary-outages').change('wait-to-finality-p50', 'reputation');
  s.claim('does not lower the median latency', tenths(usual) === '0.0');
  s.claim('can skip every turn', slow.estimate('block-share-min', 'with-reputation').value === 0);
}

/** @param {Section} s */
function proposedSet(s) {
  s.fill`finality by ${percent(gainOf(ranking, 'flags-gain-late'))}%, and the time to a seal by
    ${percent(gainOf(ranking, 'flags-gain-late', 'calm', SEALED))}%`;
  confirmation(s);
  drawbacks(s);
  const shorter = study('latency/views-500ms');
  const isClose = [FINAL, SEALED].every(metric =>
    gainOf(shorter, 'views-500ms', 'calm', metric) > 0.8 * gainOf(shorter, 'proposed', 'calm', metric));
  s.claim(`In ${shorter.seeds} runs, the two flags with 500 ms views gained almost as much`, isClose);
  const [usual, faster] = ['shipped', 'two-flags']
    .map(set => mean(ranking.values('messages-cluster-proposal', { set, condition: 'calm' })));
  s.fill`builds ${percent(faster / usual - 1)}% more collections`;
  s.given('800 ms views', '600 ms', 'default 250 ms', 'default 1 s', '1,008,000 views', 'has 960,000', 'has 4,000',
    '`KI` 0.06', 'block 50 ms', 'shrinks by 25%', '756,000 views per epoch, 720,000', '3,000 for each');
}

/** @param {Section} s */
function confirmation(s) {
  const fresh = study('latency/confirmation');
  const [final, sealed] = [FINAL, SEALED].map(metric => fresh.change(metric, 'proposed'));
  s.given(fresh.command.text);
  s.fill`in ${fresh.seeds} new runs. Finality came ${hundredths(-final.value)} s sooner (90% CI:
    ${hundredths(-final.high)} to ${hundredths(-final.low)}), and the seal ${tenths(-sealed.value)} s sooner
    (${tenths(-sealed.high)} to ${tenths(-sealed.low)})`;
  s.claim('did not make more views fail',
    fresh.rows('changes.csv', { metric: 'lost-views' }).every(change => Number(change.value) <= 0));
  const variants = study('latency/assumptions').rows('sensitivity.csv')
    .filter(variant => variant.instead !== '700ms' && !variant.assumption.startsWith('all'));
  const gains = variants.map(variant => -Number(variant.answer));
  s.fill`with ${common(variants.map(variant => variant.n))} runs each. Finality still came ${tenths(least(gains))} to
    ${tenths(most(gains))} s sooner`;
  const [worst, ...others] = ['quarter-offline', 'outage', 'slow-collectors', 'slow-building', 'busy', 'slow-execution']
    .map(network => -stress.change(FINAL, 'proposed', network).value);
  s.fill`25% of the consensus nodes offline, the gain was ${hundredths(worst)} s. It was ${hundredths(least(others))} s
    or more in five other stress tests, of ${stress.seeds} runs each`;
  s.given('needed 300 ms');
}

/** @param {Section} s */
function drawbacks(s) {
  const region = study('latency/region-offline'), drifts = region.values('schedule-drift', { set: 'views-600ms' });
  s.fill`21% of the consensus nodes goes offline, views take ${percent(least(drifts))} to ${percent(most(drifts))}%
    longer`;
  s.claim('the network stays on schedule', region.symptom('off-schedule', 'shipped').value === 0);
  const peak = study('latency/peak-load');
  const behind = peak.fact('overloads').filter(one => one.set === 'proposed');
  s.fill`views, they fell behind in ${common(behind.map(one => `${one.runs} of ${one.ofRuns}`))} runs, but`;
  s.claim('they kept up', peak.estimate(SEALED, 'shipped').bound === '');
  s.fill`When a block took 650 ms to execute, the nodes fell behind in
    ${outOf(stress.symptom('overload', 'proposed', 'slow-execution'))} runs`;
  s.claim('again only with', stress.symptom('overload', 'shipped', 'slow-execution').value === 0);
  const [usual, overloaded] = ['shipped', 'proposed'].map(set => stress.estimate(SEALED, set, 'slow-execution'));
  s.fill`rose from ${tenths(usual)} s to ${tenths(overloaded)} s`;
  s.given('62 transactions');
}

/** @param {Section} s */
function slowCollections(s) {
  s.table(['Time to build a collection', 'Transactions per second', 'Time to finality, defaults → proposed set', 'Gain',
    'Runs'], () => [
    ['slow-clusters', 'calm', '10 ms', '1.6'],
    ['slow-clusters', 'build-700ms', '700 ms', '1.6'],
    ['stress', 'busy', 'Grows with the load', '20'],
    ['peak-load', 'deduplication', 'Grows with the load', '62'],
  ].map(([scenario, network, ...labels]) => {
    const one = study(`latency/${scenario}`);
    const times = ['shipped', 'proposed'].map(set => hundredths(one.estimate(FINAL, set, network)));
    return [...labels, `${times.join(' → ')} s`, `${percent(gainOf(one, 'proposed', network))}%`, whole(one.seeds)];
  }));
  const [slow, fast] = ['build-700ms', 'calm']
    .map(network => gainOf(study('latency/slow-clusters'), 'proposed', network));
  s.fill`700 ms, the proposed set cuts the time to finality by only ${percent(slow)}%, instead of ${percent(fast)}%`;
  s.given('takes 10 ms', 'over 250 ms', '62 transactions', '800 ms views');
}

export const software = {
  'What would new software add?': changes,
  'The proposed set': proposedSet,
  'If collections are slow to build': slowCollections,
};
