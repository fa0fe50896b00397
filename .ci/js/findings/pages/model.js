// The figures of the page of evidence.
import { common, minutes, most, outOf, percent, tenths } from '../figures.js';
import { read } from '../files.js';
import { study } from '../studies.js';
import { riskOfGuide } from './upgrades.js';

/** @import { Section } from '../section.js' */

export const small = study('scenarios/upgrade-strategies'), large = study('hundreds/at-520');
export const PLANS = ['hcu', 'hcu-mistake', 'protocol-version', 'rolling'];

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
  const [real, simulated] = validation(/\| outage-length .*? \| (\d+) \| (\d+) ±/);
  s.fill`for ${real} min, vs a simulated ${simulated}`;
  s.given('19 verifiers and 1.6 transactions per second, vs 12 and 0.5', 'with 0.1% of chunks', 'with 1% if',
    'only 3 comparable');
}

/** @param {Section} s */
function twoSizes(s) {
  const [few, many] = [small, large].map(size => size.estimate('halted', 'rolling'));
  s.fill`are ${percent(few.low)} to ${percent(few.high)}% and ${percent(many.low)} to ${percent(many.high)}%`;
  const [shorter, longer] = [small, large].map(size => size.fact('window'))
    .map(window => minutes(window.untilSeconds - window.fromSeconds));
  s.fill`observed for ${longer} min instead of ${shorter}`;
  const stalls = PLANS.map(set => large.symptom('collection-stall', set));
  s.fill`for up to ${tenths(most(stalls.map(stall => stall.size)) / 60)} min, in ${common(stalls.map(outOf))} runs`;
  s.claim('Only in the large network', PLANS.every(set => small.symptom('collection-stall', set).value === 0));
  s.given('19 and 520 nodes', '3 min instead of 2', '95% CIs');
}

export const model = { 'How often does an HCU halt?': haltRisks, 'The tour at two sizes': twoSizes };
