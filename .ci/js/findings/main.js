// The command line of .ci/findings.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { read, root, write } from './files.js';
import { differenceOf, messageOf } from './page.js';
import { pages } from './pages/all.js';
import { Program, children } from './program.js';
import { onePerFile, staleness, update } from './rerun.js';
import { studies } from './studies.js';
import { DATA } from './study.js';

/** @import { Part } from './page.js' */
/** @import { Study } from './study.js' */

const USAGE = `usage: .ci/findings ACTION [STUDY...] [--program FILE] [--workers N] [--out FOLDER] [--quick]

  update  Run the studies, store their results in docs/data, and rewrite the pages.
          Fails if a study does not print a value that a page's table takes from it.
          All studies take hours. After an interruption, repeat the command to resume.
  pages   Rewrite the pages from docs/data. Simulates nothing.
  check   Repeat a few runs of the studies, and compare the pages with docs/data. Changes nothing.

  STUDY      A folder in docs/data, such as latency or latency/ranking (default: all).
  --program  A build of this checkout (default: ./flowsim). The installed flowsim is faster.
  --workers  Number of studies that run at once (default: one per processor).
  --out      Where update caches its runs, about 4 GB (default: results/findings).
  --quick    Let check repeat a run per scenario file instead of per study. It still compares all inputs and pages.`;

/** @param {string} name */
function studiesNamed(name) {
  const prefix = `${name.replace(/^(\.\/)?docs\/data\/|\/$/g, '')}/`;
  const found = studies.filter(study => `${study.name}/`.startsWith(prefix));
  if (found.length === 0) throw new Error(`there is no study '${name}'; name a folder in ${DATA}`);
  return found;
}

function readArguments() {
  const { values, positionals: [action, ...names] } = parseArgs({
    allowPositionals: true,
    options: {
      program: { type: 'string' }, workers: { type: 'string' }, out: { type: 'string' },
      quick: { type: 'boolean' }, help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) return null;
  if (!['update', 'pages', 'check'].includes(action)) throw new Error('the action must be update, pages or check');
  const workers = Number(values.workers ?? os.availableParallelism());
  if (!Number.isInteger(workers) || workers < 1) throw new Error('--workers must be a whole number from 1');
  const program = values.program ?? path.join(root, 'flowsim');
  return {
    action,
    workers,
    isQuick: values.quick ?? false,
    chosen: names.length === 0 ? studies : [...new Set(names.flatMap(studiesNamed))],
    program: new Program(program.includes('/') ? path.resolve(program) : program),
    out: path.resolve(values.out ?? path.join(root, 'results', 'findings')),
  };
}

/** @typedef {NonNullable<ReturnType<typeof readArguments>>} Order */

/** Works on the chosen studies in parallel. One that fails does not stop the others.
 * @param {Order} order
 * @param {(study: Study) => Promise<string[]>} work Gives the study's problems. */
async function eachStudy({ chosen, program, workers }, work) {
  // The first call of ./flowsim builds it.
  console.log((await program.call(['--version'])).split('\n')[0]);
  /** @type {Map<Study, string[]>} */
  const problems = new Map();
  const queue = chosen.values();
  await Promise.all(chosen.slice(0, workers).map(async () => {
    for (const study of queue) {
      const found = await work(study).catch(error => [`${study.name} failed: ${messageOf(error)}`]);
      if (found.length > 0) problems.set(study, found);
    }
  }));
  return problems;
}

/** @param {Part} part
 * @param {string[]} problems */
const located = (part, problems) => problems.length === 0 ? [] : [[`${part.place}:`, ...problems].join('\n  ')];

function rewritePages() {
  return pages.flatMap(page => {
    const parts = page.render(read(page.file));
    const changed = parts.filter(part => part.before !== part.after);
    if (changed.length > 0) write(page.file, parts.map(part => part.after).join(''));
    for (const part of changed) console.log(`rewrote ${part.place}`);
    return parts.flatMap(part => located(part, part.problems));
  });
}

/** @param {Order} order */
async function updateStudies(order) {
  let done = 0;
  const failures = await eachStudy(order, async study => {
    const remark = await update(study, order.program, order.out);
    console.log(`${++done}/${order.chosen.length} ${study.name}${remark}`);
    return [];
  });
  return [...failures.values(), rewritePages()].flat();
}

/** @param {Order} order */
async function check(order) {
  const out = fs.mkdtempSync(path.join(os.tmpdir(), 'flowsim-findings-'));
  process.on('exit', () => fs.rmSync(out, { recursive: true, force: true }));
  const repeated = order.isQuick ? onePerFile(order.chosen) : order.chosen;
  const stale = await eachStudy(order, async study => {
    const reasons = await staleness(study, order.program, path.join(out, study.name), repeated.includes(study));
    return reasons.map(why => `${study.name} is stale: ${why}`);
  });
  const parts = pages.flatMap(page => page.render(read(page.file)));
  const problems = parts.flatMap(part => located(part,
    [...[...part.studies].flatMap(study => stale.get(study) ?? []), ...differenceOf(part), ...part.problems]));
  if (stale.size > 0) {
    const names = order.chosen.filter(study => stale.has(study)).map(study => study.name);
    return [...problems, `To measure them again: .ci/findings update ${names.join(' ')}`,
      'After a change to the model, run .ci/findings update without arguments, because this check is only a sample.'];
  }
  return problems.length > 0 ? problems : unused(parts);
}

/** @param {Part[]} parts */
function unused(parts) {
  /** @param {string} folder */
  const foldersIn = folder => fs.readdirSync(path.join(root, folder), { withFileTypes: true })
    .filter(entry => entry.isDirectory()).map(entry => `${folder}/${entry.name}`);
  const used = new Set(parts.flatMap(part => [...part.studies]).map(study => study.folder));
  return foldersIn(DATA).flatMap(foldersIn).filter(folder => !used.has(folder)).map(folder => `no page uses ${folder}`);
}

/** @param {Order} order */
function perform(order) {
  if (order.action === 'update') return updateStudies(order);
  return order.action === 'check' ? check(order) : rewritePages();
}

async function main() {
  const order = readArguments();
  if (!order) {
    console.log(USAGE);
    return 0;
  }
  const problems = await perform(order);
  if (problems.length > 0) {
    console.error(`${problems.join('\n')}\nSee .ci/js/findings/README.md.`);
    return 1;
  }
  if (order.action === 'check') console.log(`checked ${order.chosen.length} of ${studies.length} studies`);
  console.log(`${pages.length} pages agree with the stored results`);
  return 0;
}

for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) {
  process.on(signal, () => {
    children.abort();
    process.exit(128 + os.constants.signals[signal]);
  });
}

process.exitCode = await main().catch(error => {
  console.error(`${messageOf(error).trimEnd()}\nSee .ci/findings --help.`);
  return 2;
});
