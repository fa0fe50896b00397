// The sets' descriptions. A label includes one if it has room. The chart's caption gives all others.

/** @typedef {{ names: string, text: string }} SetNote A description, and the sets that have it. */

const mostLettersInLabel = 40;

/**
 * A set's label with its description, if that is short and fits.
 * @param {Scenario} scenario
 * @param {string} label
 */
const described = ({ descriptions }, label, room = Infinity) => {
  if (!Object.hasOwn(descriptions, label) || descriptions[label].length > mostLettersInLabel) return label;
  const whole = `${label}: ${descriptions[label]}`;
  return widthOf(whole) <= room ? whole : label;
};

/**
 * Whether a text has a name, other than as a part of a longer one.
 * @param {string} text
 * @param {string} name
 */
const hasName = (text, name) =>
  name !== '' && new RegExp(`(?<![\\w.-])${name.replace(/\W/g, '\\$&')}(?!\\.?[\\w-])`).test(text);

/** The labels of a drawn chart, a line each. @param {HTMLElement} plot */
const labelsIn = plot => [plot.querySelector('svg')?.dataset.subject,
  ...[...plot.querySelectorAll('text')]
    .flatMap(one => one.matches('.lines') ? [one] : [...one.childNodes]).map(one => one.textContent)].join('\n');

/**
 * The descriptions of the sets that some labels name but do not describe.
 * @param {string} labels
 * @param {Scenario[]} scenarios With several, as in a check, the labels must name the scenario too.
 * @returns {SetNote[]}
 */
const setNotes = (labels, scenarios) => scenarios.flatMap(({ name: scenario, descriptions }) => {
  if (scenarios.length > 1 && !hasName(labels, scenario)) return [];
  return [...new Set(Object.values(descriptions))].flatMap(text => {
    const named = Object.keys(descriptions).filter(name => descriptions[name] === text && hasName(labels, name));
    // A series stands for all its arms.
    const names = named.filter(name => !hasName(labels, `${name}: ${text}`)
      && !named.some(other => other !== name && hasName(name, other))).join(', ');
    return names ? [{ names: scenarios.length > 1 ? `${names} (${scenario})` : names, text }] : [];
  });
});

/**
 * A chart's caption; none without notes.
 * @param {SetNote[]} notes
 */
const captionOf = notes => notes.length === 0 ? [] : [element('p', { class: 'set-notes' },
  ...notes.map(({ names, text }) => element('span', {}, element('b', {}, names), `: ${text}`)))];
