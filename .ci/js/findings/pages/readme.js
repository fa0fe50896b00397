// The README's figures. .ci/readme checks the output that it quotes.
import { common, outOf, percent, whole } from '../figures.js';
import { study } from '../studies.js';
import { BUGS, RARE_BUGS, chanceToFind, pooled } from './bugs.js';
import { gainOf } from './flags.js';
import { haltsOf, validation } from './model.js';
import { chunkRate, formulaRisk, riskCurveOf } from './rejoining.js';
import { HARM, UNVERIFIED } from './upgrades.js';

/** @import { Fillers } from '../page.js' */
/** @import { Section } from '../section.js' */

/** @param {Section} s */
function rollingUpgrade(s) {
  const plan = study('rolling-plan/wait-and-stop');
  const [kept, rushed, blind] = ['one-by-one', 'rush-compare', 'wait-exit']
    .map(set => pooled(plan, 'halted', BUGS, set));
  s.fill`1 to 2% of chunks, and ran each with ${plan.seeds} seeds. With this plan, ${outOf(kept)} upgrades halted the
    network. Without the wait, ${outOf(rushed)} halted. Without the comparison, ${outOf(blind)} halted`;
  const [short, long] = ['rare', 'rare-long-wait']
    .map(name => pooled(study(`rolling-plan/${name}`), 'halted', RARE_BUGS));
  s.fill`0.1% of chunks, ${outOf(short)} halted after a wait of 5 min, and ${outOf(long)} after 53 min`;
  s.fill`4/p chunks finds it with ${percent(chanceToFind(0.001, 4000))}% probability`;
  s.claim('The plan also holds', study('unverified-sealing/one-by-one').never(HARM));
  s.fill`happened in ${outOf(pooled(study('unverified-sealing/rare'), 'incorrect-seal', ['calm', 'events-only']))}
    runs with bugs in 0.1% of chunks and a wait of 5 min`;
  s.given('least 5 min');
}

/** @param {Section} s */
function exposedStart(s) {
  const [, , hour, day] = riskCurveOf(0.00001).risks.map(formulaRisk);
  s.fill`are about ${chunkRate()} chunks per second, and the release changes a random 0.001% of them. Executing an hour
    of earlier blocks then has a risk of ${hour}%, and executing a day has a risk of ${day}%`;
  const [usual, ...others] = ['calm', ...UNVERIFIED]
    .map(sealing => study('unverified-sealing/restores').estimate('diverged-per-exposed-start', undefined, sealing));
  s.claim('does not change this risk', others.every(risk => risk.value === usual.value));
}

/** @param {Section} s */
function latency(s) {
  const [usual, slow, slowest] = ['calm', 'build-250ms', 'build-700ms']
    .map(network => percent(gainOf(study('no-new-software/stress'), 'three-flags', network)));
  s.fill`become final ${usual}% sooner`;
  s.fill`alone give about ${percent(gainOf(study('no-new-software/flags-alone'), 'three-flags'))}%`;
  s.fill`250 ms, the total gain is ${slow}%, and at 700 ms it is ${slowest}%`;
  s.given('0.6 s instead of 0.8 s', '25 collection nodes', 'in 10 ms');
}

/** @param {Section} s */
function limits(s) {
  const [fastest, error] =
    validation(/mainnet without client timeouts \| time to seal \|.*? p10 \+(\S+) %; p50 \+(\S+) %/);
  s.fill`10th percentile is ${whole(Number(fastest))}% too long`;
  const [calm, all] = [/calm days \| time to seal \| (\w+)/, /all days \| time to seal \| (\w+)/].flatMap(validation);
  s.claim('only on days with few slow transactions', calm === 'agrees' && all === 'differs');
  s.fill`is ${whole(Number(error))}% longer than mainnet's in 2025`;
  s.fill`${haltsOf('spread')} halt, vs ${validation(/halts-planned .*? mainnet, (\d+ of \d+)/)[0]} comparable`;
  const unverified = UNVERIFIED.map(scenario => study(`hcu-record/${scenario}`));
  s.claim(`None of the ${common(unverified.map(one => one.seeds))} halted`,
    unverified.every(one => one.never('halted')));
  s.given('among the 32');
  const [real, simulated] = validation(/\| outage-length .*? \| (\d+) \| (\d+) ±/);
  s.fill`took ${real} min, vs a simulated ${simulated}`;
}

/** @type {Fillers} */
export const readme = {
  FlowSim: s => s.given('.NET 10'),
  'What it prints': s => s.given('1% of chunks', 'every 15 minutes', 'within 10 s'),
  'Three findings': s => [rollingUpgrade, exposedStart, latency].forEach(finding => finding(s)),
  Limits: limits,
  More: s => s.given('Apache-2.0'),
};
