// The README's figures. .ci/readme checks the output that it quotes.
import { BASE_CASE } from '../extract.js';
import { outOf, whole } from '../figures.js';
import { PLANS, large, small, validation } from './model.js';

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
  s.claim('the same seeds', small.seedRange === large.seedRange);
  s.given('0.5% of', 'misses the 2 min');
}

/** @param {Section} s */
function limits(s) {
  const [error] = validation(/mainnet without client timeouts \| time to seal \|.*? p50 \+(\S+) %/);
  s.fill`is ${whole(Number(error))}% longer than mainnet's in 2025`;
}

/** @type {Fillers} */
export const readme = {
  FlowSim: s => s.given('.NET 10'),
  'How often do nodes diverge?': divergence,
  "What FlowSim found in Flow's December plan": s => s.given('December 2026'),
  Limits: limits,
  'Read on': s => s.given('Apache-2.0'),
};
