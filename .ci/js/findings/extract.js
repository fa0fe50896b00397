// Reduces a command's results to the files that the repository keeps. They name no build, folder or computing time, so
// a rerun with the same results changes none of them.
import { stringify } from 'csv-stringify/sync';
import { FACTS, factsOf } from './facts.js';
import { rowsOf } from './files.js';

/** @import { Files, Row } from './files.js' */
/** @import { Arm, Result } from './result.js' */
/** @import { Options } from './study.js' */

export const BASE_CASE = 'calm';
export const CLOSING_LINES = /^(?:[\d,]+ runs? simulated|Results: )/m;
const NEXT_COMMANDS = /^Next: .*\n/gm;
const ARM = ['condition', 'set'];
const HARMS = ['halted', 'incorrect-seal', 'halt-or-incorrect-seal'];
const ESTIMATE = [...ARM, 'metric', 'unit', 'statistic', 'runs', 'value', 'low', 'high', 'level', 'events', 'total',
  'qualifiers'];

/** @param {object[]} rows
 * @param {string[]} columns */
const csv = (rows, columns) => rows.length === 0 ? '' : stringify(rows, { header: true, columns });

/** @param {Arm} arm */
const armOf = arm => ({ condition: arm.condition ?? BASE_CASE, set: arm.set });

/** @param {Row[]} runs
 * @param {string[]} metrics */
function runsOf(runs, metrics) {
  return csv(runs, [...ARM, 'seed', 'digest', 'run-length', ...metrics.filter(metric => metric in (runs[0] ?? {}))]);
}

/** @param {Result} result */
function symptomsOf(result) {
  const rows = result.health.flatMap(arm => arm.symptoms.map(symptom => ({ ...symptom, ...armOf(arm) })));
  return csv(rows, [...ARM, 'kind', 'runs', 'size', 'bound']);
}

/** The changes of the primary metrics, also in their stored periods.
 * @param {Result} result
 * @param {string[]} stored */
function changesOf(result, stored) {
  const metrics = stored.filter(metric => result.primaryMetrics.includes(metric.split(':')[0]));
  const rows = result.estimates.filter(one => one.versusBaseline && metrics.includes(one.metric))
    .map(one => ({ ...one.versusBaseline, ...one.versusBaseline?.difference, ...armOf(one) }));
  return csv(rows, [...ARM, 'metric', 'value', 'low', 'high', 'pairs', 'lower', 'verdict']);
}

/** @param {Result} result */
function stagesOf(result) {
  const rows = result.latencyBudgets.flatMap(arm =>
    Object.entries({ ...arm.stages, total: arm.meanSeconds, 'left-out': arm.leftOut })
      .map(([stage, value]) => ({ ...armOf(arm), stage, value })));
  return csv(rows, [...ARM, 'stage', 'value']);
}

/** @param {Files} results
 * @returns {Result} */
const resultIn = results => JSON.parse(results['result.json']).scenarios[0];

/** The output without its progress, next commands and closing lines, whose numbers are not results.
 * @param {Files} results */
export function answerIn(results) {
  const output = results['output.txt'], { scenario, question } = resultIn(results);
  const start = output.indexOf(`${scenario}: ${question.split(' ')[0]}`);
  if (start < 0) throw new Error('the command printed no answer');
  const [answer] = output.slice(start).split(CLOSING_LINES);
  return answer.replace(NEXT_COMMANDS, '');
}

/** @param {string} text */
function withoutBuild(text) {
  const rows = rowsOf(text);
  return csv(rows, Object.keys(rows[0]).filter(column => column !== 'file' && column !== 'program'));
}

/** @param {Files} results A scenario's results folder.
 * @param {Options} wanted What to keep besides the primary metrics and the harms.
 * @returns {Files} */
export function extract(results, wanted) {
  const result = resultIn(results);
  const metrics = [...new Set([...result.primaryMetrics, ...HARMS, ...wanted.metrics ?? []])];
  const runs = rowsOf(results['all-runs.csv'] ?? '');
  const estimates = rowsOf(results['estimates.csv'] ?? '').filter(row => metrics.includes(row.metric));
  /** @type {Files} */
  const files = {
    'estimates.csv': csv(estimates, ESTIMATE),
    'runs.csv': runsOf(runs, metrics),
    [FACTS]: factsOf(wanted.facts ?? [], result, runs),
    'symptoms.csv': symptomsOf(result),
  };
  for (const name of wanted.files ?? []) {
    if (name === 'changes.csv') files[name] = changesOf(result, metrics);
    else if (name === 'stages.csv') files[name] = stagesOf(result);
    else if (!results[name]) throw new Error(`the command wrote no ${name}`);
    else files[name] = withoutBuild(results[name]);
  }
  return Object.fromEntries(Object.entries(files).filter(([, text]) => text !== ''));
}
