// Starts FlowSim.
import { execFile } from 'node:child_process';
import { setMaxListeners } from 'node:events';
import { read, root } from './files.js';

/** FlowSim exits with 1 if a limit is broken or a run halts, which is a result like any other. */
const ANSWERS = [0, 1];

/** Ends every command that still runs. */
export const children = new AbortController();
setMaxListeners(0, children.signal);

/** @param {string} file
 * @param {string[]} args
 * @param {string} cwd
 * @returns {Promise<string>} The standard output. */
export function execute(file, args, cwd) {
  const options = { cwd, maxBuffer: Infinity, signal: children.signal };
  return new Promise((resolve, reject) => execFile(file, args, options, (error, output, log) => {
    if (!error || (typeof error.code === 'number' && ANSWERS.includes(error.code))) resolve(output);
    else if (error.code === 'ENOENT') reject(new Error(`cannot find the program ${file}`));
    else reject(new Error(`${file} ${args.join(' ')} ended with ${error.code ?? error.signal}\n${log.slice(-2000)}`));
  }));
}

/** @param {string} yaml */
const withoutComments = yaml => yaml.replace(/^ *#.*\n/gm, '');

export class Program {
  /** @type {Map<string, Promise<string>>} */
  #expansions = new Map();

  /** @param {string} file The executable. */
  constructor(file) {
    this.file = file;
  }

  /** @param {string[]} args */
  call(args, cwd = root) {
    return execute(this.file, args, cwd);
  }

  /** A scenario as FlowSim plans it, without comments, with the scenarios into which its conditions expand.
   * @param {string} file
   * @param {string} scenario */
  async expanded(file, scenario) {
    const source = withoutComments(read(file));
    // FlowSim cannot expand a file with screened seeds.
    if (source.includes('rare-cause:')) return [source];
    const expansion = this.#expansions.get(file) ?? this.call(['plan', file, '--expand']);
    this.#expansions.set(file, expansion);
    const text = await expansion;
    const conditions = [...text.matchAll(/^# (\S+) has the runs of ([^@\s]+)@/gm)].filter(one => one[2] === scenario);
    const names = [scenario, ...conditions.map(one => one[1])];
    // The key 'expanded' only names the sets in reports, and changes no run.
    const blocks = withoutComments(text).replace(/^ {4}expanded:.*\n( {6}.*\n)*/gm, '').split(/^(?= {2}- )/m);
    const own = blocks.filter(block => names.includes(block.match(/^ {2}[- ] name: (\S+)$/m)?.[1] ?? ''));
    if (own.length === 0) throw new Error(`${file} has no scenario '${scenario}'`);
    return own;
  }
}
