// Renders pages from stored results, part by part.
import { recording } from './figures.js';
import { Section } from './section.js';

/** @import { Uses } from './figures.js' */
/** @import { Study } from './study.js' */
/** @typedef {Record<string, (section: Section) => void>} Fillers What fills each section, by its heading. */
/** @typedef {{ place: string, before: string, after: string, problems: string[], studies: Set<Study> }} Part */
/** @typedef {{ file: string, render: (text: string) => Part[] }} Page */

/** @param {unknown} error */
export const messageOf = error => error instanceof Error ? error.message : String(error);

/** @param {string} place
 * @param {string} before
 * @param {(uses: Uses) => { text: string, problems: string[] }} render
 * @returns {Part} */
function part(place, before, render) {
  /** @type {Uses} */
  const uses = { studies: new Set(), shown: [] };
  try {
    const { text, problems } = recording(uses, () => render(uses));
    return { place, before, after: text, problems, studies: uses.studies };
  } catch (error) {
    return { place, before, after: before, problems: [messageOf(error)], studies: uses.studies };
  }
}

/** @param {string} section */
const headingOf = section => section.split('\n', 1)[0].replace(/^#+ /, '').trim();

/** Splits a page before each heading. A comment in a code block is no heading.
 * @param {string} page */
function sectionsOf(page) {
  const headings = [...page.matchAll(/^```[^]*?^```|^#+ .*/gm)].filter(([text]) => text.startsWith('#'));
  const starts = [...new Set([0, ...headings.map(heading => heading.index)])];
  return starts.map((start, i) => page.slice(start, starts[i + 1]));
}

/** A page that people write, and whose tables and figures come from runs.
 * @param {string} file
 * @param {Fillers} fillers
 * @param {'all' | 'listed'} checked The sections in which every number needs a source.
 * @returns {Page} */
export function written(file, fillers, checked = 'all') {
  /** @param {string} heading
   * @param {string} text */
  const filled = (heading, text) => part(`${file}, "${heading}"`, text, uses => {
    if (text === '') throw new Error('the page has no such section');
    const section = new Section(text);
    fillers[heading]?.(section);
    section.finish(uses.studies);
    if (checked === 'all' || heading in fillers) section.requireSources();
    return section;
  });
  return {
    file,
    render(text) {
      const sections = sectionsOf(text);
      const missing = Object.keys(fillers).filter(heading => !sections.map(headingOf).includes(heading));
      return [...sections.map(one => filled(headingOf(one), one)), ...missing.map(heading => filled(heading, ''))];
    },
  };
}

/** Says in which line a part first differs from the stored results.
 * @param {Part} part */
export function differenceOf({ before, after }) {
  if (before === after) return [];
  const [has, wanted] = [before, after].map(text => text.split('\n'));
  let line = 0;
  while (has[line] === wanted[line]) line++;
  return ['differs from the stored results; .ci/findings pages writes them again'
    + `\n    page:   ${has[line] ?? ''}\n    stored: ${wanted[line] ?? ''}`];
}
