// The README's figures. .ci/readme checks the output that it quotes.
import { BASE_CASE } from '../extract.js';
import { common, outOf, percent, whole } from '../figures.js';
import { study } from '../studies.js';
import { gainOf } from './flags.js';
import { PLANS, haltsOf, large, small, validation } from './model.js';

/** @import { Fillers } from '../page.js' */
/** @import { Section } from '../section.js' */
/** @import { Study } from '../study.js' */

/** The rows of the table of both sizes. */
const RATES = [
  ...PLANS.slice(0, 3).map(set => ({ set, metric: 'diverged-per-rejoin', label: 'rejoins that diverged' })),
  { set: 'rolling', metric: 'diverged-per-node-upgrade', label: 'node upgrades that diverged' },
  { set: 'rolling', metric: 'diverged-run', label: 'runs with a divergence' },
  { set: 'rolling', metric: 'halted', label: 'runs that halted' },
];

/** A rate as its events and their total.
 * @param {Study} size
 * @param {{ metric: string, set: string }} rate */
function countOf(size, { metric, set }) {
  const { events, total } = size.row('estimates.csv', { metric, set, condition: BASE_CASE });
  return outOf({ ...size.estimate(metric, set), value: Number(events), total: Number(total) });
}

/** @param {Section} s */
function divergence(s) {
  s.table(['Plan', '19 nodes', '520 nodes'], () =>
    RATES.map(rate => [`\`${rate.set}\`: ${rate.label}`, countOf(small, rate), countOf(large, rate)]));
  s.claim('seeds 1 to 16', common([small.seedRange, large.seedRange]) === '1 to 16');
  s.given('19 nodes, of which 7', '0.5% of', '520 nodes', 'at least 100 nodes', 'offline for the 2 min');
}

/** @param {Section} s */
function findings(s) {
  s.fill`become final ${percent(gainOf(study('no-new-software/flags-alone'), 'three-flags'))}% sooner`;
  s.fill`raise that to ${percent(gainOf(study('no-new-software/stress'), 'three-flags', 'calm'))}%`;
  s.given('December 2026', 'Waiting 5 min', 'assumed 10 ms');
}

/** @param {Section} s */
function limits(s) {
  const [error] = validation(/mainnet without client timeouts \| time to seal \|.*? p50 \+(\S+) %/);
  s.fill`is ${whole(Number(error))}% longer than mainnet's in 2025`;
  const [real] = validation(/halts-planned .*? mainnet, (\d+ of \d+)/);
  s.fill`${haltsOf('spread')} halted, vs ${real} comparable real ones`;
  s.given('1% of chunks');
}

/** @type {Fillers} */
export const readme = {
  FlowSim: s => s.given('.NET 10'),
  'How do parameters change latency?': s => s.given('20 s behind', '20 nodes', '99th'),
  'How often do nodes diverge?': divergence,
  'What else it does': () => {},
  Findings: findings,
  Limits: limits,
  Licence: s => s.given('Apache-2.0'),
};
