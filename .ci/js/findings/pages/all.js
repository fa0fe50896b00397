// The pages whose figures come from runs.
import { percent, unseenRisk } from '../figures.js';
import { written } from '../page.js';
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
import { upgrades } from './upgrades.js';

/** What fills each page of docs/findings. */
const topics = {
  hcu: upgrades, rejoining, 'rolling-plan': bugs, 'other-plans': plans, flags, 'new-software': software, sealing,
  'offline-nodes': offline, consensus, 'december-2026': december,
};

export const pages = [
  written('README.md', readme),
  written('docs/findings.md', {
    Findings: s => s.given('December 2026'),
    'How to read a finding': s => {
      const [few, more, many] = [10, 20, 60].map(runs => percent(unseenRisk(runs)));
      s.fill`up to ${few}% with 10 runs, ${more}% with 20, and ${many}% with 60`;
      s.given('95% confidence');
    },
  }),
  ...Object.entries(topics).map(([name, fillers]) => written(`docs/findings/${name}.md`, fillers)),
  written('docs/evidence.md', model, 'listed'),
];
