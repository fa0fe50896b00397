// Fills one section of a Markdown page from stored results. Every number in it must be accounted for.
import { recording } from './figures.js';

/** @import { Uses } from './figures.js' */
/** @import { Study } from './study.js' */

const NUMBER = String.raw`\d+(?:,\d{3})*(?:\.\d+)?`;
const FIGURE = String.raw`((?:at\s+(?:least|most)\s+)?−?${NUMBER}(?:\s+of\s+${NUMBER})?)`;
const TABLE = /^\|.*(\n\|.*)*/gm;
const COMMANDS = /^```sh\n[^`]*```/gm;
/** Code, link targets, HTML tags, list markers and names such as p99 hold no figures. */
const NO_FIGURES = /```[^]*?```|`[^`]*`|\]\([^)]*\)|<[a-z][^>]*>|^\d+\. |\b(p\d\d|x64|arm64)\b/gm;
const REWORD = 'use the same words in the page and in .ci/js/findings/pages';

/** A pattern for words, wherever their lines break.
 * @param {string} words */
const patternOf = words => words.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/\s+/g, String.raw`\s+`);

/** Finds a pattern, but not within a longer number.
 * @param {string} pattern */
const finder = pattern => new RegExp(String.raw`(?<!\d[.,]?)${pattern}(?![.,]?\d)`, 'gd');

/** @param {string} text */
const inOneLine = text => text.replace(/\s+/g, ' ');

export class Section {
  /** What only an author can put right.
   * @type {string[]} */
  problems = [];
  /** @type {{ start: number, end: number, text: string }[]} */
  #edits = [];
  #tablesWritten = 0;
  #original;
  #accounted;

  /** @param {string} text */
  constructor(text) {
    this.#original = text;
    this.#accounted = new Uint8Array(text.length);
    for (const match of text.matchAll(NO_FIGURES)) this.#account(match);
  }

  /** The section with the stored values. */
  get text() {
    const lastFirst = [...this.#edits].sort((one, other) => other.start - one.start);
    return lastFirst.reduce((text, edit) =>
      text.slice(0, edit.start) + edit.text + text.slice(edit.end), this.#original);
  }

  /** Writes the section's next table. The commands of the studies that it reads must print its values.
   * @param {string[]} header
   * @param {() => string[][]} rows */
  table(header, rows) {
    /** @type {Uses} */
    const uses = { studies: new Set(), shown: [] };
    const lines = [header, ...recording(uses, rows)]
      .map(cells => `|${header.map((_, i) => cells[i] ? ` ${cells[i]} ` : ' ').join('|')}|`);
    lines.splice(1, 0, `|${'---|'.repeat(header.length)}`);
    const table = [...this.#original.matchAll(TABLE)][this.#tablesWritten++];
    if (!table) throw new Error('the section has fewer tables than its function writes');
    this.#replace(table, lines);
    for (const { figure, numbers } of uses.shown) {
      if (!figure.study.omits(figure, numbers)) continue;
      const texts = numbers.map(number => number.text);
      this.problems.push(`${figure.study.name} does not print ${texts.join(', ')} for set '${figure.set}'`);
    }
  }

  /** Completes a section that has tables of results, by writing its commands.
   * @param {Set<Study>} studies Those that its tables and sentences use. */
  finish(studies) {
    if (this.#tablesWritten === 0) return;
    const tables = [...this.#original.matchAll(TABLE)], blocks = [...this.#original.matchAll(COMMANDS)];
    if (tables.length > this.#tablesWritten) throw new Error('the section has more tables than its function writes');
    if (blocks.length !== 1) throw new Error(`the section has ${blocks.length} sh blocks instead of one`);
    this.#replace(blocks[0], ['```sh', ...[...studies].map(study => study.command.text), '```']);
  }

  /** Finds a phrase by its words, and writes its figures. Use it as a template's tag.
   * @param {TemplateStringsArray} words
   * @param {(string | number)[]} figures */
  fill(words, ...figures) {
    const matches = [...this.#original.matchAll(finder(words.map(patternOf).join(FIGURE)))];
    if (matches.length !== 1) {
      const phrase = inOneLine(String.raw({ raw: words }, ...figures));
      this.problems.push(`"${phrase}" occurs ${matches.length} times instead of once; ${REWORD}`);
      return;
    }
    this.#account(matches[0]);
    matches[0].indices?.slice(1).forEach(([start, end], i) => {
      const text = String(figures[i]);
      if (inOneLine(this.#original.slice(start, end)) !== text) this.#edits.push({ start, end, text });
    });
  }

  /** Checks a statement about the runs that has no figure to fill in.
   * @param {string} phrase
   * @param {boolean} holds */
  claim(phrase, holds) {
    this.given(phrase);
    if (!holds) this.problems.push(`the runs contradict "${inOneLine(phrase)}"`);
  }

  /** Declares phrases whose numbers are inputs or outside facts.
   * @param {string[]} phrases */
  given(...phrases) {
    for (const phrase of phrases) {
      const matches = [...this.#original.matchAll(finder(patternOf(phrase)))];
      if (matches.length === 0) this.problems.push(`"${inOneLine(phrase)}" does not occur; ${REWORD}`);
      for (const match of matches) this.#account(match);
    }
  }

  /** Reports each number that is not filled in, checked or declared. */
  requireSources() {
    for (const { index, 0: number } of this.#original.matchAll(new RegExp(NUMBER, 'g'))) {
      if (this.#accounted[index]) continue;
      const context = inOneLine(this.#original.slice(Math.max(0, index - 20), index + 30));
      this.problems.push(`${number} has no source, in "${context}"; add s.fill, or s.given for an input`);
    }
  }

  /** @param {RegExpExecArray} match */
  #account(match) {
    this.#accounted.fill(1, match.index, match.index + match[0].length);
  }

  /** @param {RegExpExecArray} match
   * @param {string[]} lines */
  #replace(match, lines) {
    this.#account(match);
    this.#edits.push({ start: match.index, end: match.index + match[0].length, text: lines.join('\n') });
  }
}
