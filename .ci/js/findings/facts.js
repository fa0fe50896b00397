// The figures that pages need besides the stored tables. Each comes from result.json or all-runs.csv.
import { common, sum } from './figures.js';

/** @import { Row } from './files.js' */
/** @import { Mechanism, Result } from './result.js' */

/** @param {Mechanism} mechanism
 * @param {string} role */
function orderingsOf(mechanism, role) {
  const all = mechanism.orderings.filter(one => one.ordering.role === role);
  return { unsafe: all.filter(one => one.outcome === 'diverges').length, total: all.length };
}

/** Each set's exposed starts by kind, and the execution nodes that diverged after any other start.
 * @param {Result} result */
function exposureOf(result) {
  return result.divergenceRates.arms.map(({ set, exposure: { kinds }, roles }) => {
    const diverged = common(roles.filter(one => one.role === 'execution')).diverged.events;
    return {
      set,
      kinds: Object.fromEntries(kinds.map(one => [one.kind, { starts: one.risk.total, diverged: one.divergedNodes }])),
      otherDiverged: diverged - sum(kinds.map(one => one.divergedNodes)),
    };
  });
}

/** The transactions per second that execution handles in the median run of the first set.
 * @param {Result} result */
function capacityOf(result) {
  const capacities = result.health[0].overloads.filter(one => one.stage === 'execution').map(one => one.capacity);
  return capacities.sort((one, other) => other - one)[Math.floor(capacities.length / 2)];
}

/** @satisfies {Record<string, (result: Result, runs: Row[]) => unknown>} */
const READERS = {
  outcome: result => result.decision.outcome,
  compression: result => result.timeCompression.factor,
  window: ({ divergenceRates: { fromSeconds, untilSeconds } }) => ({ fromSeconds, untilSeconds }),
  lateNodes: (_, runs) => Object.fromEntries(runs.map(({ set }) =>
    [set, common(runs.filter(run => run.set === set).map(run => Number(run['late-nodes'])))])),
  overloads: result => result.findings.filter(one => one.code === 'overload').map(({ scope, evidence }) =>
    ({ set: scope.set, condition: scope.condition, runs: evidence.runs, ofRuns: evidence.ofRuns })),
  capacity: capacityOf,
  breakEvens: result => result.haltRisk.breakEvens.map(({ share, below, above }) => ({ share, below, above })),
  mechanisms: result => result.limitations.mechanisms.map(one => ({
    name: one.name,
    inFlowGo: one.inFlowGo,
    removes: one.limitations.filter(limitation => limitation.isMet).map(limitation => limitation.number),
    pausedSeconds: one.executionPausedSeconds,
    execution: orderingsOf(one, 'execution'),
    verification: orderingsOf(one, 'verification'),
  })),
  exposure: exposureOf,
  chunksPerSecond: result => result.riskCurves[0].chunksPerSecond,
  riskCurves: result => result.riskCurves.map(({ share, risks, starts, diverged, censored, expected }) =>
    ({ share, risks, starts, diverged, censored, expected })),
};

/** @typedef {{ [Name in keyof typeof READERS]: ReturnType<typeof READERS[Name]> }} Facts */

export const FACTS = 'facts.json';

/** The text of a study's facts; empty if it wants none.
 * @param {(keyof Facts)[]} names
 * @param {Result} result
 * @param {Row[]} runs */
export function factsOf(names, result, runs) {
  if (names.length === 0) return '';
  const facts = Object.fromEntries(names.map(name => [name, READERS[name](result, runs)]));
  return `${JSON.stringify(facts, null, 2)}\n`;
}
