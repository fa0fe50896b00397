// Simulates a study again, to store its results or to compare them with the stored ones.
import path from 'node:path';
import { answerIn, extract } from './extract.js';
import { hashOf, readFolder, rowsOf, writeFolder } from './files.js';

/** @import { Row } from './files.js' */
/** @import { Program } from './program.js' */
/** @import { Study } from './study.js' */

const INPUTS = 'inputs.txt';
const FINISHED = 'finished.txt';

/** @param {Study} study
 * @param {Program} program */
const inputsOf = async (study, program) =>
  `${study.command.text}\nSHA-256 of its inputs: ${hashOf(await study.command.inputs(program))}\n`;

/** Runs a study and stores its results. FlowSim caches each run, and this keeps each finished study's results, so an
 * interruption loses only unfinished runs.
 * @param {Study} study
 * @param {Program} program
 * @param {string} out
 * @returns {Promise<string>} A remark for the line of progress. */
export async function update(study, program, out) {
  const inputs = await inputsOf(study, program);
  const identity = inputs + await program.call(['--version']);
  const folder = path.join(out, '.finished', study.name);
  const isCached = readFolder(folder)[FINISHED] === identity;
  if (!isCached) writeFolder(folder, { ...await study.command.run(program, out), [FINISHED]: identity });
  const earlierInputs = readFolder(study.folder)[INPUTS] ?? inputs;
  const results = readFolder(folder);
  study.output = answerIn(results);
  study.store({ ...extract(results, study.options), [INPUTS]: inputs });
  if (earlierInputs !== inputs) return ': its inputs changed, so check the labels and inputs that the pages state';
  return isCached ? ' (this build had finished it)' : '';
}

/** Compares all data files, which also tests the estimators. The pages are then checked against the new output.
 * @param {Study} study
 * @param {Program} program
 * @param {string} out */
async function changesInAllRuns(study, program, out) {
  const stored = study.files;
  const results = await study.command.run(program, out);
  const now = extract(results, study.options);
  const tables = Object.keys({ ...stored, ...now }).filter(name => /\.(csv|json)$/.test(name));
  const changed = tables.filter(name => now[name] !== stored[name]);
  if (changed.length > 0) return [`it now gives another ${changed.join(' and ')}`];
  study.output = answerIn(results);
  return [];
}

/** An undisturbed run has its whole-run value in every period. Repeated alone, it gets no columns by period.
 * @param {Row} run
 * @param {string} metric */
export const valueIn = (run, metric) => run[metric] ?? run[metric.split(':')[0]] ?? '';

/** Repeats the last run, whose set and condition usually differ most from the defaults.
 * @param {Study} study
 * @param {Program} program
 * @param {string} out */
async function changesInOneRun(study, program, out) {
  const stored = study.rows('runs.csv').at(-1);
  if (!stored || !study.command.repeat) throw new Error('it has no run that can be repeated');
  const results = await study.command.repeat(program, out, stored);
  const now = rowsOf(results['all-runs.csv']).find(run => run.set === stored.set && run.condition === stored.condition);
  const run = `seed ${stored.seed} of ${stored.set}@${stored.condition}`;
  if (!now) return [`${run} has no result`];
  if (now.digest !== stored.digest) return [`${run} has another digest`];
  return Object.keys(stored).filter(metric => valueIn(now, metric) !== stored[metric])
    .map(metric => `${run} has ${metric} ${valueIn(now, metric) || 'unmeasured'}, and not ${stored[metric]}`);
}

/** A study of each scenario file: one that repeats all its runs, or else the first that repeats any.
 * @param {Study[]} studies */
export function onePerFile(studies) {
  const files = new Set(studies.map(study => path.dirname(study.name)));
  return [...files].flatMap(file => {
    const own = studies.filter(study => path.dirname(study.name) === file && study.options.repeats !== 'none');
    return own.find(study => study.options.repeats === 'all') ?? own.slice(0, 1);
  });
}

/** Why a study's stored results are stale; nothing if no difference shows.
 * @param {Study} study
 * @param {Program} program
 * @param {string} out An empty folder, so that no run is cached.
 * @param {boolean} isRepeated Whether to simulate, besides comparing the inputs. */
export async function staleness(study, program, out, isRepeated) {
  if (study.files[INPUTS] !== await inputsOf(study, program)) return ['its command or inputs changed'];
  if (!isRepeated || study.options.repeats === 'none') return [];
  const changes = study.options.repeats === 'all' ? changesInAllRuns : changesInOneRun;
  return changes(study, program, out);
}
