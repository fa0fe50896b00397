// The README's figures. .ci/readme checks the output that it quotes.
import { percent, whole } from '../figures.js';
import { study } from '../studies.js';
import { gainOf } from './flags.js';
import { haltsOf, validation } from './model.js';

/** @import { Fillers } from '../page.js' */
/** @import { Section } from '../section.js' */

/** @param {Section} s */
function findings(s) {
  s.fill`become final ${percent(gainOf(study('no-new-software/flags-alone'), 'three-flags'))}% sooner`;
  s.fill`raise that to ${percent(gainOf(study('no-new-software/stress'), 'three-flags', 'calm'))}%`;
  s.given('Waiting 5 min', 'assumed 10 ms');
}

/** @param {Section} s */
function limits(s) {
  const [error] = validation(/mainnet without client timeouts \| time to seal \|.*? p50 \+(\S+) %/);
  s.fill`is ${whole(Number(error))}% longer than mainnet's in 2025`;
  s.fill`${haltsOf('spread')} halted, vs ${validation(/halts-planned .*? mainnet, (\d+ of \d+)/)[0]} real ones`;
  const [real, simulated] = validation(/\| outage-length .*? \| (\d+) \| (\d+) ±/);
  s.fill`for ${real} min, vs a simulated ${simulated}`;
  s.given('1% of chunks');
}

/** @type {Fillers} */
export const readme = {
  FlowSim: s => s.given('.NET 10'),
  'How do parameters change latency?': s => s.given('20 s behind', '20 nodes', '99th'),
  'How often do nodes diverge?': s => s.given('19 nodes, of which 7', '0.5% of', '520 nodes'),
  'What else it does': () => {},
  Findings: findings,
  Limits: limits,
  Licence: s => s.given('Apache-2.0'),
};
