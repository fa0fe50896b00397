// The pages whose figures come from runs.
import { significant } from '../figures.js';
import { generated, written } from '../page.js';
import { study } from '../studies.js';
import { bugs } from './bugs.js';
import { consensus } from './consensus.js';
import { december } from './december.js';
import { flags } from './flags.js';
import { model } from './model.js';
import { offline } from './offline.js';
import { plans } from './plans.js';
import { readme } from './readme.js';
import { rejoining } from './rejoining.js';
import { sealing } from './sealing.js';
import { software } from './software.js';
import { drainThreshold, upgrades } from './upgrades.js';

const runbook = generated('docs/examples/next-upgrade-rolling.md', () => {
  const { files, command } = study('runbooks/rolling');
  const [title, ...rest] = files['runbook.txt'].split('\n\n');
  const origin = `> **An example for [made-up nodes](nodes.csv)**, written by\n> \`${command.text}\`.\n`
    + '> With `--at` it shows clock times.';
  return [title, origin, ...rest].join('\n\n');
});

/** What fills each page of docs/findings. */
const topics = {
  hcu: upgrades, rejoining, 'rolling-plan': bugs, 'other-plans': plans, flags, 'new-software': software, sealing,
  'offline-nodes': offline, consensus, 'december-2026': december,
};

export const pages = [
  written('README.md', readme),
  written('docs/findings.md', {
    'Releases that change results': s => {
      s.fill`about ${significant(1, 100)(drainThreshold())}% of chunks`;
      s.given('December 2026');
    },
    'Lower latency with new software': s => s.given('While 25%'),
    'Late and offline consensus nodes': s => s.given('at most 15%', 'or 10%'),
    'How to read a finding': s => s.given('95% confidence', '99th'),
  }),
  ...Object.entries(topics).map(([name, fillers]) => written(`docs/findings/${name}.md`, fillers)),
  written('docs/evidence.md', model, 'listed'),
  runbook,
];
