// The pages whose figures come from runs.
import { readFolder } from '../files.js';
import { generated, written } from '../page.js';
import { study } from '../studies.js';
import { bugs } from './bugs.js';
import { consensus } from './consensus.js';
import { flags } from './flags.js';
import { model } from './model.js';
import { plans } from './plans.js';
import { readme } from './readme.js';
import { sealing } from './sealing.js';
import { software } from './software.js';
import { upgrades } from './upgrades.js';

/** @param {string} strategy */
const runbook = strategy => generated(`docs/examples/next-upgrade-${strategy}.md`, () => {
  const { files, command } = study(`runbooks/${strategy}`);
  const [title, ...rest] = files['runbook.txt'].split('\n\n');
  const origin = `> **An example for [made-up nodes](nodes.csv)**, written by\n> \`${command.text}\`.\n`
    + '> With `--at` it shows clock times.';
  return [title, origin, ...rest].join('\n\n');
});

const findings = [upgrades, bugs, plans, flags, software, sealing, consensus].flatMap(topic => Object.entries(topic));

export const pages = [
  written('README.md', readme),
  written('docs/findings.md', { Findings: section => section.given('95% confidence', 'first 10 s', 'over 30 s') }),
  ...Object.entries(readFolder('docs/findings')).map(([name, text]) => written(`docs/findings/${name}`,
    Object.fromEntries(findings.filter(([heading]) => text.includes(`## ${heading}\n`))))),
  written('docs/model.md', model, 'listed'),
  ...['hcu', 'protocol-version', 'rolling'].map(runbook),
];
