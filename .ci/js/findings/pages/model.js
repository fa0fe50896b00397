// The figures of the page of evidence.
import { common, minutes, most, outOf, percent, tenths } from '../figures.js';
import { read } from '../files.js';
import { study } from '../studies.js';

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

/** The simulated and the recorded halts in a row of the validation report.
 * @param {string} id */
function againstMainnet(id) {
  const [recorded, share, runs] = validation(new RegExp(
    String.raw`\| ${id} .*? mainnet, (\d+ of \d+) \| \S+ \| (\S+) \(.*?n=(\d+)\)`));
  return [`${Math.round(Number(share) * Number(runs))} of ${runs}`, recorded];
}

/** @param {Section} s */
function haltRisks(s) {
  const spread = ['1%', 'Up to 5 min before or after the height', '8 min'];
  const guide = study('procedures/mainnet'), twoDays = study('two-days-by-operator/two-days-by-operator');
  const [validated, recorded] = againstMainnet('halts-planned');
  s.table(['Study', 'Changed chunks', 'Verifiers restart', 'Execution pause', 'Runs that halted',
    "Mainnet's halts"], () => [
    ['Spread restarts', ...spread, common([haltsOf('spread'), validated]), recorded],
    ["[Flow's guide](findings/hcu.md#which-upgrade-procedure-loses-the-least-time)", '1%',
      'Up to 5 min after the height', '10 s', outOf(guide.count('halted', 'guide+chunks-affected=1%')), 'Not compared'],
    ['[A two-day upgrade](findings/rejoining.md#how-many-nodes-diverge-in-one-upgrade)', '0.001%',
      'Up to 10 s after the height', '10 s', outOf(twoDays.count('halted')), 'Not compared'],
    ['Spread restarts, if all nodes require approvals', ...spread, ...againstMainnet('halts-all-require')],
  ]);
  s.claim('no height-coordinated upgrade (HCU) halted',
    [study('hcu-record/spread'), guide, twoDays].every(one => one.never('halted')));
  const [real, simulated] = validation(/\| outage-length .*? \| (\d+) \| (\d+) ±/);
  s.fill`for ${real} min, vs a simulated ${simulated}`;
  s.given("mainnet's 11%", 'allows 0.1%');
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
