// The halt risks of an HCU, in the page on the model.
import { common, outOf, percent } from '../figures.js';
import { read } from '../files.js';
import { study } from '../studies.js';
import { riskOfGuide } from './upgrades.js';

/** @import { Section } from '../section.js' */

/** The groups of a pattern in the report that `flowsim validate` writes.
 * @param {RegExp} pattern */
export function validation(pattern) {
  const match = read('Scenarios/Evidence/Validation/VALIDATION.md').match(pattern);
  if (!match) throw new Error(`VALIDATION.md lacks ${pattern}; write it again with flowsim validate`);
  return match.slice(1);
}

/** @param {string} scenario */
export const haltsOf = scenario => outOf(study(`hcu-record/${scenario}`).count('halted', '1%'));

/** The simulated and the recorded halts. The validation report must have the same runs.
 * @param {string} scenario
 * @param {string} pause */
function againstMainnet(scenario, pause) {
  const halts = haltsOf(scenario);
  return [pause, halts, ...validation(new RegExp(String.raw`\| ${pause} \| 1% \| ${halts} \(.*?\) \| (\d+ of \d+)`))];
}

/** @param {Section} s */
function haltRisks(s) {
  s.table(['Study', 'Changed chunks', 'Verifiers restart', 'Execution pause', 'Runs that halted',
    "Mainnet's halts"], () => [
    ['The default HCU, with the former pause', '1%', 'Within the swap delay after the height',
      ...againstMainnet('default', '8 min')],
    ['The default HCU', '1%', 'The same', ...againstMainnet('default-service', '30 s')],
    ['Spread restarts', '1%', 'Up to 5 min before or after the height', ...againstMainnet('spread', '8 min')],
    ["The same, with today's pause", '1%', 'The same', ...againstMainnet('service', '10 s')],
    ["Flow's guide, with the former pause", '1%', 'Up to 5 min after the height', ...againstMainnet('guide', '8 min')],
    ["Flow's guide, with today's pause", '1%', 'The same', ...againstMainnet('guide-service', '10 s')],
    ['[The same, with a higher load](findings/hcu.md#which-upgrade-procedure-loses-the-least-time)', '1%', 'The same',
      '10 s', `${percent(riskOfGuide())}%, estimated`, 'Not compared'],
    ['[A two-day upgrade](findings/rejoining.md#how-many-nodes-diverge-in-one-upgrade)', '0.001%',
      'Up to 10 s after the height', '10 s', outOf(study('two-days-by-operator/two-days-by-operator').count('halted')),
      'Not compared'],
  ]);
  s.fill`With such a node, ${common(['emergency', 'no-approvals'].map(haltsOf))} runs halted`;
  s.given('19 verifiers and 1.6 transactions per second, vs 12 and 0.5', 'with 0.1% of chunks', 'with 1% if',
    'only 3 comparable');
}

export const model = { 'How often does an HCU halt?': haltRisks };
