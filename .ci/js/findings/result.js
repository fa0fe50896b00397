// The types of the parts of result.json that the pages need.
// docs/reference/result-json.md says which studies have which.

/** @typedef {{ set: string, condition: string | null }} Arm */
/** @typedef {{ value: number, low: number | null, high: number | null }} Interval */
/** @typedef {{ events: number, total: number }} Rate */

/** @typedef {object} Health
 * @property {{ kind: string, runs: number, size: number, bound: string }[]} symptoms
 * @property {{ stage: string, capacity: number }[]} overloads */

/** @typedef {object} Finding
 * @property {string} code
 * @property {Arm} scope
 * @property {{ runs: number, ofRuns: number }} evidence */

/** @typedef {object} ArmRates
 * @property {string} set
 * @property {{ kinds: { kind: string, risk: Rate, divergedNodes: number }[] }} exposure
 * @property {{ role: string, diverged: Rate }[]} roles */

/** @typedef {{ share: number, chunksPerSecond: number, risks: number[], starts: number, diverged: number,
 *   censored: number, expected: number }} RiskCurve */

/** @typedef {object} Mechanism
 * @property {string} name
 * @property {string} inFlowGo
 * @property {{ number: number, isMet: boolean | null }[]} limitations
 * @property {number} executionPausedSeconds
 * @property {{ ordering: { role: string }, outcome: string }[]} orderings */

/** @typedef {object} Result
 * @property {string} scenario
 * @property {string} question
 * @property {string[]} primaryMetrics
 * @property {(Arm & Health)[]} health
 * @property {Finding[]} findings
 * @property {{ outcome: string }} decision
 * @property {(Arm & { metric: string, versusBaseline: { difference: Interval | null } | null })[]} estimates
 * @property {(Arm & { meanSeconds: number, leftOut: number, stages: Record<string, number> })[]} latencyBudgets
 * @property {{ factor: number }} timeCompression
 * @property {{ fromSeconds: number, untilSeconds: number, arms: ArmRates[] }} divergenceRates
 * @property {RiskCurve[]} riskCurves
 * @property {{ breakEvens: { share: number, below: string, above: string }[] }} haltRisk
 * @property {{ mechanisms: Mechanism[] }} limitations */

export {};
