// The findings on rolling and rejoining nodes.
import { common, decimals, outOf, percent, significant, sum, tenths, whole } from '../figures.js';
import { study } from '../studies.js';

/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

const starts = study('risk-per-start/risk-per-start');
const chunkRate = () => tenths(starts.fact('chunksPerSecond'));

/** @param {number} share The share of changed chunks. */
const riskCurveOf = share =>
  common(starts.fact('riskCurves').filter(curve => Math.abs(curve.share / share - 1) < 0.001));

/** A risk in percent that never reads as certain, rounded as FlowSim prints it.
 * @param {number} risk */
function formulaRisk(risk) {
  if (risk > 0.99) return 'over 99';
  if (risk < 0.00095) return decimals(2, 100)(risk);
  return decimals(risk < 0.0995 ? 1 : 0, 100)(risk);
}

/** @param {Section} s */
function riskTable(s) {
  const curves = [0.000001, 0.00001, 0.0001].map(riskCurveOf);
  const shares = curves.map(curve => `${significant(1, 100)(curve.share)}%`);
  s.table(['Changed chunks', 'Data ends 1 min before the height', '10 min', '1 h', '1 day'],
    () => curves.map((curve, i) => [shares[i], ...curve.risks.map(risk => `${formulaRisk(risk)}%`)]));
  const diverged = sum(curves.map(curve => curve.diverged)), expected = sum(curves.map(curve => curve.expected));
  s.fill`row, ${whole(diverged)} starts diverged, and the formula expects ${whole(expected)}`;
  s.fill`md) ${starts.fact('compression')} times`;
  s.claim('agree: in', curves.every(curve =>
    curve.censored === 0 && Math.abs(curve.diverged - curve.expected) < 2 * Math.sqrt(curve.expected)));
}

/** @param {Section} s */
function exposedStarts(s) {
  riskTable(s);
  s.fill`about ${chunkRate()} chunks per second`;
  s.fill`in ${starts.seeds} runs per row`;
  s.claim('Required approvals', new Set(study('risk-per-start/approvals')
    .rows('estimates.csv', { metric: 'diverged-per-exposed-start' }).map(row => row.value)).size === 1);
}

const today = study('two-days-by-operator/two-days-by-operator'), other = study('mainnet-upgrade/hcu-or-rolling');

/** @param {Section} s */
function twoDays(s) {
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
    [`\`rolling\`, over the ${tenths((untilSeconds - fromSeconds) / 3600)} h observed`,
      twoDigits(other.estimate('diverged-per-upgrade', 'rolling')), 'not applicable', '',
      outOf(other.count('halted', 'rolling'))],
  ]);
  causes(s);
  const changedPerDay = today.fact('chunksPerSecond') * 86_400 * 0.00001;
  s.claim('about two a day', whole(changedPerDay) === '2');
  s.claim('its runs often halted', other.count('halted', 'rolling').value > other.seeds / 2);
  s.fill`happened in ${whole(today.symptom('stuck-nodes'))} of the ${today.seeds} runs`;
  s.fill`actions ${today.fact('compression')} times shorter`;
  s.given('0.001% of chunks', 'up to 2.6 days');
}

/** @param {Section} s */
function causes(s) {
  const { restore, join } = common(today.fact('exposure')).kinds;
  const [restored, joined] = [restore, join].map(kind => decimals(2, 1 / today.seeds)(kind.diverged));
  s.fill`restores cause ${restored} diverged nodes per upgrade, and joins ${joined}`;
  s.given('every 30 days');
  s.fill`In ${join.starts} of ${today.seeds} runs, the joining node starts with the new software`;
}

export const rejoining = {
  'How often do rolling or rejoining nodes diverge?': exposedStarts,
  'How many nodes diverge in one upgrade?': twoDays,
};
