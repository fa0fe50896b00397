// The kinds of command whose results the pages publish.
import path from 'node:path';
import { BASE_CASE, CLOSING_LINES } from './extract.js';
import { read, readFolder, root, writeFolder } from './files.js';
import { execute } from './program.js';

/** @import { Files, Row } from './files.js' */
/** @import { Program } from './program.js' */

/** @typedef {object} Command
 * @property {string} text As a reader types it.
 * @property {(program: Program) => Promise<string[]>} inputs The texts that decide what it simulates.
 * @property {(program: Program, out: string) => Promise<Files>} run Gives its results folder, and its output.
 * @property {(program: Program, out: string, run: Row) => Promise<Files>} [repeat] Simulates one run. */

/** Several commands run at once, so each has one worker.
 * @param {string} out */
const into = out => ['--details', '--workers', '1', '--out', out];

/** @param {string} output
 * @returns {Files} */
function resultsOf(output) {
  const folder = output.match(/^Results: (.+) \([^(]*\)$/m)?.[1];
  if (!folder) throw new Error(`the command wrote no results:\n${output.slice(-2000)}`);
  return { ...readFolder(folder), 'output.txt': output };
}

/** @param {string} scenario
 * @param {Row} run */
function only(scenario, run) {
  const name = run.condition === BASE_CASE ? scenario : `${scenario}@${run.condition}`;
  return ['--scenario', name, '--set', run.set, '--seed', run.seed];
}

/** @param {string} verb
 * @param {string} file
 * @param {string} scenario
 * @param {string[]} flags
 * @returns {Command} */
export function ofScenario(verb, file, scenario, flags) {
  const args = [verb, file, '--scenario', scenario, ...flags];
  return {
    text: `flowsim ${args.join(' ')} --details`,
    inputs: program => program.expanded(file, scenario),
    run: async (program, out) => resultsOf(await program.call([...args, ...into(out)])),
    repeat: async (program, out, run) =>
      resultsOf(await program.call(['run', file, ...only(scenario, run), ...into(out)])),
  };
}

const COMPARE_RECOVERY = 'compare rule.yaml --scenario rule@outage --metrics recovery-time,overshoot';

/** The template of a rule in C#, built against this checkout.
 * @type {Command} */
export const ownRule = {
  text: `flowsim new rule\ndotnet run rule.cs -- run rule.yaml --details\ndotnet run rule.cs -- ${COMPARE_RECOVERY}`,
  inputs: async () => [read('Scenarios/Templates/rule.cs.txt'), read('Scenarios/Templates/rule.yaml.txt')],
  async run(program, out) {
    const folder = path.join(out, 'own-rule');
    const [source, scenario] = await this.inputs(program);
    writeFolder(folder, {
      'rule.cs': `#:project ${path.join(root, 'Scenarios', 'Scenarios.csproj')}\n${source}`,
      'rule.yaml': scenario,
      // The checkout's build settings do not apply to a user's program.
      'Directory.Build.props': '<Project />',
      'Directory.Build.targets': '<Project />',
      'Directory.Packages.props': '<Project />',
    });
    /** @param {string[]} args */
    const call = (...args) => execute('dotnet', ['run', 'rule.cs', '--', ...args], folder);
    const results = resultsOf(await call('run', 'rule.yaml', ...into(out)));
    const comparison = await call(...COMPARE_RECOVERY.split(' '), '--out', out);
    return { ...results, 'output.txt': results['output.txt'].split(CLOSING_LINES)[0] + comparison };
  },
};
