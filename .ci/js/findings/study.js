// The stored results of one command.
import { BASE_CASE } from './extract.js';
import { FACTS } from './facts.js';
import { common, noteUseOf } from './figures.js';
import { hashOf, readFolder, rowsOf, writeFolder } from './files.js';
import { isPrinted } from './printed.js';

/** @import { Command } from './commands.js' */
/** @import { Facts } from './facts.js' */
/** @import { Figure } from './figures.js' */
/** @import { Files, Row } from './files.js' */
/** @import { Shown } from './printed.js' */

/** @typedef {object} Options
 * @property {string[]} [metrics] Metrics to store besides the primary ones and the harms.
 * @property {string[]} [files] Further files to store.
 * @property {(keyof Facts)[]} [facts] Figures to store that no table has.
 * @property {'all' | 'one' | 'none'} [repeats] The runs that the check simulates again; one by default. */

export const DATA = 'docs/data';
const CHECKSUM = 'checksum.txt';

/** @param {string | undefined} cell */
const numberIn = cell => cell ? Number(cell) : NaN;

/** @param {string} qualifiers */
function boundOf(qualifiers) {
  if (/lower-bound|at-least/.test(qualifiers)) return 'at least ';
  return /upper-bound|at-most/.test(qualifiers) ? 'at most ' : '';
}

/** @param {Files} files */
const checksumOf = files => `${hashOf(Object.keys(files).sort().flatMap(name => [name, files[name]]))}\n`;

export class Study {
  /** The answer that the command printed, if it has just run. It is not stored, because its wording may change.
   * @type {string | undefined} */
  output;
  /** @type {Files | undefined} */
  #files;
  /** @type {Map<string, Row[]>} */
  #tables = new Map();

  /** @param {string} name
   * @param {Command} command
   * @param {Options} options */
  constructor(name, command, options = {}) {
    this.name = name;
    this.command = command;
    this.options = options;
    this.folder = `${DATA}/${name}`;
  }

  get files() {
    noteUseOf(this);
    this.#files ??= this.#load();
    return this.#files;
  }

  set files(files) {
    this.#files = files;
    this.#tables.clear();
  }

  /** @param {Files} files */
  store(files) {
    this.files = files;
    writeFolder(this.folder, { ...files, [CHECKSUM]: checksumOf(files) });
  }

  #load() {
    const { [CHECKSUM]: checksum, ...files } = readFolder(this.folder);
    if (checksum === checksumOf(files)) return files;
    throw new Error(`${this.folder} was edited or is incomplete; restore it, or run .ci/findings update ${this.name}`);
  }

  /** @param {string} file
   * @param {Partial<Row>} where Columns and their values; undefined matches all. */
  rows(file, where = {}) {
    const text = this.files[file] ?? '';
    const rows = this.#tables.get(file) ?? rowsOf(text);
    this.#tables.set(file, rows);
    const filters = Object.entries(where).filter(([, value]) => value !== undefined);
    return rows.filter(row => filters.every(([column, value]) => row[column] === value));
  }

  /** @param {string} file
   * @param {Partial<Row>} where */
  row(file, where) {
    const rows = this.rows(file, where);
    if (rows.length === 1) return rows[0];
    throw new Error(`${this.folder}/${file} has ${rows.length} rows with ${JSON.stringify(where)}`);
  }

  /** @param {string} file
   * @param {Partial<Row>} where */
  figure(file, where) {
    const row = this.row(file, where);
    const [value, low, high] = [row.value, row.low, row.high].map(numberIn);
    return { study: this, set: row.set, value, low, high, bound: boundOf(row.qualifiers ?? '') };
  }

  /** @param {string} metric
   * @param {string} [set] May be left out if there is only one. */
  estimate(metric, set, condition = BASE_CASE) {
    return this.figure('estimates.csv', { metric, set, condition });
  }

  /** The paired change from the first set.
   * @param {string} metric
   * @param {string} set */
  change(metric, set, condition = BASE_CASE) {
    const where = { metric, set, condition };
    const { lower, pairs, verdict } = this.row('changes.csv', where);
    return { ...this.figure('changes.csv', where), lower: Number(lower), pairs: Number(pairs), verdict };
  }

  /** A metric in each run of some sets and conditions, by default of all.
   * @param {string} metric
   * @param {Partial<Row>} where */
  values(metric, where = {}) {
    const values = this.rows('runs.csv', where).map(run => numberIn(run[metric]));
    if (values.length > 0 && !values.some(Number.isNaN)) return values;
    throw new Error(`${this.folder}/runs.csv lacks ${metric} for ${JSON.stringify(where)}`);
  }

  /** The runs in which a metric is above zero.
   * @param {string} metric
   * @param {string} [set] */
  count(metric, set, condition = BASE_CASE) {
    const values = this.values(metric, { set, condition });
    return { study: this, set: set ?? '', value: values.filter(value => value > 0).length, total: values.length };
  }

  /** The runs with a symptom, and its size.
   * @param {string} kind
   * @param {string} [set] */
  symptom(kind, set, condition = BASE_CASE) {
    const total = this.values('seed', { set, condition }).length;
    const [row] = this.rows('symptoms.csv', { kind, set, condition });
    const origin = { study: this, set: set ?? '', isImplied: !row };
    const size = { ...origin, value: Number(row?.size ?? 0), bound: boundOf(row?.bound ?? '') };
    return { ...origin, value: Number(row?.runs ?? 0), total, size };
  }

  /** Whether a metric is zero in every run.
   * @param {string} metric
   * @param {Partial<Row>} where */
  never(metric, where = {}) {
    return this.values(metric, where).every(value => value === 0);
  }

  /** The number of runs per set and condition. */
  get seeds() {
    const arms = this.rows('runs.csv').map(run => `${run.set}@${run.condition}`);
    return common([...new Set(arms)].map(arm => arms.filter(other => other === arm).length));
  }

  /** The first and the last seed, in words. */
  get seedRange() {
    const seeds = this.values('seed');
    return `${Math.min(...seeds)} to ${Math.max(...seeds)}`;
  }

  /** @template {keyof Facts} Name
   * @param {Name} name
   * @returns {Facts[Name]} */
  fact(name) {
    const facts = JSON.parse(this.files[FACTS] ?? '{}');
    if (name in facts) return facts[name];
    throw new Error(`${this.folder}/${FACTS} lacks ${name}; list it under the study's facts, and update the study`);
  }

  /** Whether the command has just run, and did not print a figure.
   * @param {Figure} figure
   * @param {Shown[]} numbers */
  omits(figure, numbers) {
    if (this.output === undefined || figure.isImplied) return false;
    const hasOneSet = new Set(this.rows('runs.csv').map(run => run.set)).size === 1;
    // A swept set's column is headed by its level, without the key.
    const heading = figure.set.split('+')[0].replace(/.*=/, '');
    return !isPrinted(this.output, hasOneSet ? '' : heading, numbers);
  }
}
