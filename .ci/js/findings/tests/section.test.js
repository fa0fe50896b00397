import assert from 'node:assert/strict';
import { test } from 'node:test';
import { common, tenths, unseenRisk, whole } from '../figures.js';
import { written } from '../page.js';
import { Study } from '../study.js';

const render = (text, fill) => written('page.md', { Title: fill }).render(`# Title\n\n${text}\n`)[0];

function studyPrinting(output, text = 'flowsim run made.yaml') {
  const study = new Study('made/up', { text });
  study.files = {
    'estimates.csv': 'condition,set,metric,value,low,high,qualifiers\ncalm,old,time,4.26,4.1,4.4,\n'
      + 'calm,new,time,9,8,,lower-bound\n',
    'runs.csv': 'condition,set,seed,halted\ncalm,old,1,0\ncalm,new,1,\n',
  };
  study.output = output;
  return study;
}

const tableOf = study => render('| x |\n|---|\n| 1 |\n\n```sh\n# old\n```',
  s => s.table(['Time'], () => [[tenths.withInterval(study.estimate('time', 'old'), ' s')]]));

test('figures are filled in across line breaks', () => {
  const part = render('It took\n1,200.5 s in 3 of\n4 runs.', s => s.fill`took ${7} s in ${'1 of 40'} runs`);
  assert.deepEqual([part.after, part.problems], ['# Title\n\nIt took\n7 s in 1 of 40 runs.\n', []]);
});

test('a count at the end of a phrase is replaced whole', () => {
  assert.match(render('It halted in 3 of 4.', s => s.fill`halted in ${'5 of 6'}`).after, /in 5 of 6\.\n$/);
});

test('a censored value keeps its bound', () => {
  const time = studyPrinting('-').estimate('time', 'new');
  assert.match(render('It took 9 s.', s => s.fill`took ${whole(time)} s`).after, /took at least 9 s/);
});

for (const [name, text, fill, problem] of [
  ['a number without a source', 'It took 5 s.', () => {}, /5 has no source/],
  ['a number that only ends like an input', 'Wait 5 min or 15 min.', s => s.given('5 min'), /15 has no source/],
  ['a reworded phrase', 'It lasted 5 s.', s => s.fill`took ${5} s`, /occurs 0 times/],
  ['an ambiguous phrase', 'It took 5 s, or took 6 s.', s => s.fill`took ${5} s`, /occurs 2 times/],
  ['an unwritten table', '| a |\n\n| b |\n\n```sh\n```', s => s.table([], () => []), /more tables than/],
  ['a missing table', '```sh\n```', s => s.table([], () => []), /fewer tables than/],
  ['a table without commands', '| a |', s => s.table([], () => []), /0 sh blocks/],
  ['a false statement', 'None halted.', s => s.claim('None halted', false), /contradict "None halted"/],
  ['one figure for unequal cases', 'Both took 5 s.', s => s.fill`took ${common([5, 6])} s`, /differ: 5, 6/],
  ['a value that a run lacks', 'None.', s => s.claim('None', studyPrinting('-').never('halted')), /lacks halted/],
  ['a fact that is not stored', 'None.', s => s.claim('None', studyPrinting('-').fact('outcome')), /lacks outcome/],
  ['an unknown set', 'None.', s => s.claim('None', studyPrinting('-').never('halted', { set: 'x' })), /lacks halted/],
]) {
  test(`${name} is a problem`, () => assert.match(render(text, fill).problems.join('\n'), problem));
}

test('a table comes with its command', () => {
  const part = tableOf(studyPrinting('old   4.3 s (4.1 to 4.4)'));
  assert.equal(part.after, '# Title\n\n| Time |\n|---|\n| 4.3 s (4.1–4.4) |\n\n```sh\nflowsim run made.yaml\n```\n');
  assert.deepEqual(part.problems, []);
});

test('a finding has its tables in order, and the commands of its tables and sentences', () => {
  const [tabled, quoted] = ['first', 'second'].map(command => studyPrinting('old 4, new 9', command));
  const part = render('| x |\n\n| y |\n\n```sh\n```\n\nIt took 1 s.', s => {
    for (const set of ['old', 'new']) s.table([set], () => [[whole(tabled.estimate('time', set))]]);
    s.fill`took ${whole(quoted.estimate('time', 'old'))} s`;
  });
  assert.match(part.after, /old[^]*\| 4 \|[^]*new[^]*\| at least 9 \|[^]*```sh\nfirst\nsecond\n```[^]*took 4 s/);
  assert.deepEqual(part.problems, []);
});

for (const [layout, output] of Object.entries({
  'a column between value and interval': 'Time\n  old  4.3 s  -12%  4.1-4.4  better',
  'an interval in another table': 'Results\n  old  4.3 s\n\nDetails\n  old  4.1 to 4.4',
  'a name on its own line': 'old\n    4.3 s  4.1-4.4',
  'more decimals': 'old  4.26 s  4.10-4.40',
})) {
  test(`an output with ${layout} prints the table`, () =>
    assert.deepEqual(tableOf(studyPrinting(output)).problems, []));
}

test('a study that did not run needs no output', () => assert.deepEqual(tableOf(studyPrinting()).problems, []));

for (const output of ['old   4.3 s (4.1 to 8.9)', 'old   4.3 s', 'old   1 s\n\nnew   4.3 s (4.1 to 4.4)', '',
  'old  4.31 s  4.10-4.40', 'old  4 s  4-4', 'old  4.3 s  4.1-8.9\nold  4.4 s']) {
  test(`${JSON.stringify(output)} does not print the table`, () =>
    assert.match(tableOf(studyPrinting(output)).problems.join('\n'), /does not print 4.3, 4.1, 4.4/));
}

test('no event in 10 runs allows a risk of 30.85%', () => assert.equal(unseenRisk(10).toFixed(4), '0.3085'));
