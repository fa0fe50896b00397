// Runs the script in a copy of the files that it reads. FLOWSIM_PROGRAM names a build of this checkout.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { read, readFolder, root, write } from '../files.js';
import { onePerFile, valueIn } from '../rerun.js';
import { Study } from '../study.js';

const PROGRAM = process.env.FLOWSIM_PROGRAM ?? path.join(root, 'flowsim');
const STUDY = 'later-processing/history-at-height', SCENARIOS = 'Scenarios/Library/later-processing.yaml';
const SECTION = 'docs/findings/hcu.md, "Which other upgrade plans go wrong\\?":\n.* is stale: ';
const SLOWER = [/^ {4}profile: .*/m, '$&\n    processing: { validate: 31ms }'];

function checkout(t) {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flowsim findings '));
  t.after(() => fs.rmSync(folder, { recursive: true }));
  const at = file => path.join(folder, file);
  for (const part of ['README.md', 'docs', SCENARIOS, 'Scenarios/Evidence/Validation/VALIDATION.md', '.ci/js/findings',
    '.ci/js/package.json', 'tests/vectors/consensus.zip']) {
    fs.cpSync(path.join(root, part), at(part), { recursive: true });
  }
  fs.symlinkSync(path.join(root, '.ci/js/node_modules'), at('.ci/js/node_modules'));
  return {
    at,
    edit(file, pattern, replacement) {
      assert.match(read(at(file)), pattern);
      write(at(file), read(at(file)).replace(pattern, replacement));
    },
    /** Runs the script. The shell command precedes each simulation. */
    call(action, beforeRun = ':') {
      fs.writeFileSync(at('program'), `#!/bin/sh\nif [ "$1" = run ]; then ${beforeRun}; fi\nexec "$PROGRAM" "$@"\n`,
        { mode: 0o755 });
      return spawnSync(process.execPath, [at('.ci/js/findings/main.js'), action, STUDY, '--program', at('program')],
        { encoding: 'utf8', env: { ...process.env, PROGRAM } });
    },
  };
}

function assertFails(result, ...patterns) {
  for (const pattern of patterns) assert.match(result.stderr, new RegExp(pattern));
  assert.equal(result.status, 1);
}

test('an edited cell or figure is named, and is written again', t => {
  const copy = checkout(t);
  copy.edit('docs/findings/flags.md', /^\| Healthy \| /m, '$&1');
  copy.edit('README.md', /time to seal is /, '$&1');
  assertFails(copy.call('check'), 'README.md, "Limits":\n  differs',
    'docs/findings/flags.md, "How can transactions get faster\\?":\n  differs');
  assert.equal(copy.call('pages').status, 0);
  for (const page of ['docs/findings/flags.md', 'README.md']) assert.equal(read(copy.at(page)), read(page));
});

test('another processing time in a scenario makes its table stale', t => {
  const copy = checkout(t);
  copy.edit(SCENARIOS, ...SLOWER);
  assertFails(copy.call('check'), `${SECTION}its command or inputs changed`, `update ${STUDY}`);
});

test('a processing time that no plan shows changes a digest', t => {
  const copy = checkout(t);
  write(copy.at('slower.yaml'), read(SCENARIOS).replace(...SLOWER));
  assertFails(copy.call('check', 'shift 2; set -- run slower.yaml "$@"'), `${SECTION}.* has another digest`);
});

test('another value with the same digest makes a table stale', t => {
  const copy = checkout(t);
  const stored = Object.assign(new Study(STUDY), { folder: copy.at(`docs/data/${STUDY}`) });
  stored.store({ ...stored.files, 'runs.csv': stored.files['runs.csv'].replace(/[^,]+\n$/, '0.5\n') });
  assertFails(copy.call('check'), `${SECTION}.* has history-wrong .*, and not 0.5`);
});

test('a repeated run has its whole-run value in a period only if it has no column for that', () => {
  const whole = 'tx-finality-p50', after = `${whole}:after`;
  assert.equal(valueIn({ [whole]: '5' }, after), '5');
  assert.equal(valueIn({ [whole]: '5', [after]: '4' }, after), '4');
  assert.equal(valueIn({ [whole]: '5', [after]: '' }, after), '');
  assert.equal(valueIn({}, after), '');
});

test('a quick check repeats one study of each file that has a repeatable one', () => {
  const kinds = { 'a/1': 'none', 'a/2': undefined, 'a/3': 'one', 'b/1': 'one', 'b/2': 'all', 'c/1': 'none' };
  const studies = Object.entries(kinds).map(([name, repeats]) => new Study(name, null, { repeats }));
  assert.deepEqual(onePerFile(studies).map(study => study.name), ['a/2', 'b/2']);
});

test('edited results are not published', t => {
  const copy = checkout(t);
  copy.edit('docs/data/more-nodes/nodes-94/estimates.csv', /0\./, '1.');
  assertFails(copy.call('pages'), '"What limits consensus\\?":\n.*nodes-94 was edited');
  assert.equal(read(copy.at('docs/findings/consensus.md')), read('docs/findings/consensus.md'));
});

test('a page may have a byte order mark, carriage returns and spaces after a heading', t => {
  const copy = checkout(t);
  write(copy.at('README.md'), `\uFEFF${read('README.md').replace(/^#.*/gm, '$& ').replaceAll('\n', '\r\n')}`);
  assert.equal(copy.call('check').stderr, '');
});

test('an interrupted update loses nothing, and a finished study is not run again', t => {
  const copy = checkout(t), data = `docs/data/${STUDY}`;
  assertFails(copy.call('update', 'exit 130'), `${STUDY} failed`);
  assert.deepEqual(readFolder(copy.at(data)), readFolder(data));
  assert.equal(copy.call('update').status, 0);
  fs.rmSync(copy.at(data), { recursive: true });
  assert.equal(copy.call('update', 'exit 130').status, 0);
  assert.deepEqual(readFolder(copy.at(data)), readFolder(data));
});

test('an update fails if the command does not print a value of a table', t => {
  const copy = checkout(t);
  write(copy.at('page.md'), '# Title\n\n| x |\n\n```sh\n```\n');
  write(copy.at('.ci/js/findings/pages/all.js'), `
    import { whole } from '../figures.js';
    import { written } from '../page.js';
    import { study } from '../studies.js';
    const rows = () => [[whole(study('${STUDY}').estimate('history-wrong'))]];
    export const pages = [written('page.md', { Title: s => s.table(['x'], rows) })];`);
  const withoutFigures = '"$PROGRAM" "$@" --seed 1 | sed "/^Results: /!s/[0-9]//g"; exit';
  assertFails(copy.call('update', withoutFigures), `${STUDY} does not print`);
});
