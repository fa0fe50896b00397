// Every command whose results a page publishes. The check repeats no run of the studies whose runs are slowest.
import path from 'node:path';
import { ofScenario, ownRule } from './commands.js';
import { Study } from './study.js';

/** @typedef {import('./study.js').Options & { verb?: string, flags?: string[] }} Options */

const LIBRARY = 'Scenarios/Library', STUDIES = `${LIBRARY}/Studies`, EXAMPLES = 'docs/examples';
const flags = ['--no-oracles'], files = ['changes.csv'];
const EXPOSURE = ['diverged-per-upgrade', 'exposed-starts', 'diverged-per-exposed-start'];
const DECEMBER = ['execution-paused', 'sealing-normal-after', 'tx-expired', 'execution-nodes-diverged'];

/** @param {string[]} latencies */
const byPeriod = (...latencies) =>
  latencies.flatMap(metric => ['during', 'recovery', 'after'].map(period => `${metric}:${period}`));

/** @param {string} file
 * @param {string[]} scenarios
 * @param {Options} options */
const of = (file, scenarios, options = {}) => scenarios.map(scenario => new Study(
  `${path.basename(file, '.yaml')}/${scenario}`,
  ofScenario(options.verb ?? 'run', file, scenario, options.flags ?? []), options));

export const studies = [
  ...of(`${STUDIES}/hundreds.yaml`, ['at-520'], { metrics: ['diverged-run'], facts: ['window'] }),
  ...of('scenarios.yaml', ['upgrade-strategies'], { metrics: ['diverged-run'], facts: ['window'] }),
  ...of(`${STUDIES}/procedures.yaml`, ['mainnet'], { metrics: ['execution-paused'] }),
  ...of(`${STUDIES}/procedures.yaml`, ['all-require'], { files: ['halt-risk.csv'], facts: ['breakEvens'] }),
  ...of(`${STUDIES}/procedures.yaml`, ['backlog'], { files: ['halt-risk.csv'] }),
  ...of(`${STUDIES}/procedures.yaml`, ['hazards', 'absent', 'windows', 'early'], { metrics: ['emergency-seals'] }),
  ...of(`${LIBRARY}/december-2026.yaml`, ['december-2026'], { metrics: DECEMBER }),
  ...of(`${STUDIES}/december-mishaps.yaml`, ['rollback', 'no-start', 'cancel', 'staged', 'expiry', 'others'],
    { metrics: DECEMBER }),
  ...of(`${STUDIES}/rule-switches.yaml`, ['flag-when-known', 'executors-not-asked']),
  ...of(`${STUDIES}/rule-switches.yaml`, ['height-moved'], { repeats: 'all' }),
  ...of('scenarios.yaml', ['limitations'], { facts: ['mechanisms'] }),
  ...of(`${STUDIES}/late-stop.yaml`, ['late-stop-orderings'], { facts: ['mechanisms'] }),
  ...of(`${STUDIES}/risk-per-start.yaml`, ['risk-per-start'],
    { facts: ['compression', 'chunksPerSecond', 'riskCurves'] }),
  ...of(`${STUDIES}/risk-per-start.yaml`, ['approvals']),
  ...of(`${STUDIES}/two-days-by-operator.yaml`, ['two-days-by-operator'],
    { metrics: EXPOSURE, facts: ['compression', 'chunksPerSecond', 'exposure'] }),
  ...of(`${STUDIES}/mainnet-upgrade.yaml`, ['hcu-or-rolling'],
    { metrics: EXPOSURE, facts: ['window'] }),
  ...of(`${STUDIES}/rolling-plan.yaml`, ['wait-and-stop', 'fresh-seeds', 'together', 'loading-2m', 'rare'],
    { metrics: ['execution-nodes-diverged'] }),
  ...of(`${STUDIES}/rolling-plan.yaml`, ['verifiers'], { metrics: ['execution-nodes-diverged'], facts: ['outcome'] }),
  ...of(`${STUDIES}/rolling-plan.yaml`, ['loading-20m'],
    { metrics: ['sealing-lost'], repeats: 'none' }),
  ...of(`${STUDIES}/rolling-plan.yaml`, ['rare-long-wait'],
    { metrics: ['sealing-lost'], facts: ['window'], repeats: 'none' }),
  ...of(`${STUDIES}/bug-plans.yaml`, ['plans', 'all-require', 'breaking']),
  ...of(`${STUDIES}/bug-plans.yaml`, ['long-memory', 'rare', 'every-node-sizes', 'full-start'],
    { metrics: ['execution-nodes-diverged'], repeats: 'none' }),
  ...of(`${STUDIES}/difference.yaml`, ['difference', 'all-require']),
  ...of(`${STUDIES}/live-approvals.yaml`, ['live-approvals', 'verifiers-lag', 'for-an-hcu'],
    { metrics: ['unverified-seals'] }),
  ...of(`${LIBRARY}/later-processing.yaml`, ['history-at-height'], { metrics: ['history-wrong'] }),
  ...of(`${LIBRARY}/scripts.yaml`, ['before-the-beacon'], { metrics: ['scripts-wrong'] }),
  ...of('Scenarios/Evidence/Validation/hcu-record.yaml', ['spread'], { metrics: ['execution-paused'] }),

  ...of(`${STUDIES}/no-new-software.yaml`, ['stress', 'flags-alone'], { flags, files }),
  ...of(`${STUDIES}/no-new-software.yaml`, ['collectors-offline'], { flags, files, repeats: 'none' }),
  ...of(`${STUDIES}/no-new-software.yaml`, ['rollout', 'rollout-no-wait'],
    { metrics: byPeriod('tx-finality-p50', 'tx-finality-p99') }),
  ...of(`${STUDIES}/redundancy.yaml`, ['cluster-of-16', 'cluster-of-25', 'cluster-of-50'], { flags, files }),
  ...of(`${STUDIES}/cluster-restarts.yaml`, ['no-pause', 'pause', 'cluster-of-25'], { flags }),
  ...of(`${STUDIES}/latency.yaml`, ['ranking', 'protocol-changes'], { flags, metrics: ['messages-cluster-proposal'] }),
  ...of(`${STUDIES}/latency.yaml`, ['stress'], { flags, files }),
  ...of(`${STUDIES}/latency.yaml`, ['long-outage'],
    { flags, files, metrics: ['longest-finality-gap'], repeats: 'none' }),
  ...of(`${STUDIES}/latency.yaml`, ['outage'], { flags, files, metrics: byPeriod('tx-finality-p50') }),
  ...of(`${STUDIES}/latency.yaml`, ['quarter-offline', 'slow-leaders', 'views-500ms'],
    { flags, metrics: ['diverged-run'] }),
  ...of(`${STUDIES}/latency.yaml`, ['packet-loss', 'packet-loss-large'], { flags, files, metrics: ['schedule-drift'] }),
  ...of(`${STUDIES}/latency.yaml`, ['region-offline'], { flags, metrics: ['longest-finality-gap'] }),
  ...of(`${STUDIES}/latency.yaml`, ['peak-load'], { flags, facts: ['overloads'] }),
  ...of(`${STUDIES}/latency.yaml`, ['assumptions'],
    { verb: 'sensitivity', files: ['sensitivity.csv'], repeats: 'none' }),
  ...of(`${STUDIES}/rules.yaml`, ['ordinary-outages'], { flags, files }),
  ...of(`${STUDIES}/rules.yaml`, ['ship-reputation'], { flags, metrics: ['leader-disputes'] }),
  ...of(`${STUDIES}/latency-budget.yaml`, ['budget'], { files: [...files, 'stages.csv'] }),
  ...of(`${STUDIES}/latency-budget.yaml`, ['verify-early', 'early-with-approvals'], { files }),
  ...of(`${STUDIES}/burst.yaml`, ['burst'], { flags, metrics: ['tx-finality-p50:during'], facts: ['capacity'] }),
  ...of(`${STUDIES}/burst.yaml`, ['long-overload'], { flags }),

  ...of(`${STUDIES}/late-operators.yaml`, ['unhealthy'], { metrics: ['longest-finality-gap'] }),
  ...of(`${STUDIES}/late-operators.yaml`, ['keys'], { metrics: ['longest-finality-gap'], facts: ['lateNodes'] }),
  ...of(`${STUDIES}/late-operators.yaml`, ['phases'], { repeats: 'none' }),
  ...of(`${STUDIES}/late-operators.yaml`, ['whole-day', 'whole-day-15', 'whole-day-94', 'whole-day-flag'],
    { flags, repeats: 'none' }),
  ...of(`${EXAMPLES}/tenth-off.yaml`, ['all-there']),
  ...of(`${EXAMPLES}/tenth-off.yaml`, ['tenth-off'], { flags: [...flags, '--set', 'shipped'] }),
  ...of(`${EXAMPLES}/region-off.yaml`, ['one-region'],
    { flags, metrics: ['block-rate', 'wait-to-finality-p99'], repeats: 'none' }),
  ...of(`${EXAMPLES}/third-off.yaml`, ['off-31'], { metrics: ['block-rate', 'wait-to-finality-p99'] }),
  ...of(`${EXAMPLES}/shorter-views.yaml`, ['shorter-views', 'shorter-views-tenth-offline',
    'shorter-views-packet-loss'], { metrics: ['schedule-drift'] }),
  ...of(`${EXAMPLES}/more-nodes.yaml`, ['nodes-94', 'nodes-200']),
  ...of(`${STUDIES}/flags.yaml`, ['alike', 'quarter', 'half'], { flags }),
  ...of(`${STUDIES}/proposed-set.yaml`, ['proposed-set'],
    { flags: [...flags, '--seeds', '8'], metrics: ['local-timeouts'] }),
  new Study('templates/rule', ownRule, { files, repeats: 'none',
    metrics: ['recovery-time', 'overshoot', 'wait-to-finality-p99', ...byPeriod('wait-to-finality-p50')] }),
];

/** @param {string} name */
export function study(name) {
  const found = studies.find(one => one.name === name);
  if (!found) throw new Error(`there is no study '${name}'`);
  return found;
}
