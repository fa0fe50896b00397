// The sets' descriptions. A label includes one if it has room. The chart's caption gives all others.

/** @typedef {{ names: string, text: string }} SetNote A description, and the sets that have it. */

const mostLettersInLabel = 40;

/** @type {WeakMap<object, number>} */
const labelWidths = new WeakMap();

/** The width of a sweep's longest whole label. @param {NonNullable<Scenario['labels']>} labels */
const widestLabel = labels => {
  const width = labelWidths.get(labels)
    ?? Object.values(labels).reduce((most, { whole }) => Math.max(most, widthOf(whole)), 0);
  labelWidths.set(labels, width);
  return width;
};

/**
 * A label with the description of the set whose name begins it, if that is short and fits. A swept set is named
 * by its factors instead, or only by their values if any set's whole label is too wide.
 * @param {Scenario} scenario
 * @param {string} label
 */
const described = ({ descriptions = {}, labels = {} }, label, room = Infinity) => {
  const [name] = label.split(/ \(|, /);
  if (Object.hasOwn(labels, name)) {
    const { whole: named, values } = labels[name];
    return (widestLabel(labels) <= room ? named : values) + label.slice(name.length);
  }
  if (!Object.hasOwn(descriptions, name) || descriptions[name].length > mostLettersInLabel) return label;
  const whole = `${name}: ${descriptions[name]}${label.slice(name.length)}`;
  return widthOf(whole) <= room ? whole : label;
};

/**
 * Whether a text has a name, other than as a part of a longer one.
 * @param {string} text
 * @param {string} name
 */
const hasName = (text, name) =>
  name !== '' && new RegExp(`(?<![\\w.-])${name.replace(/\W/g, '\\$&')}(?!\\.?[\\w-])`).test(text);

/** The labels of a drawn chart or table, a line each. @param {HTMLElement} plot */
const labelsIn = plot => [plot.querySelector('svg')?.dataset.subject,
  ...[...plot.querySelectorAll('text, th:not(.prose *)')]
    .flatMap(one => one.matches('.lines') ? [one] : [...one.childNodes]).map(one => one.textContent)].join('\n');

/**
 * The descriptions of the sets that some labels name but do not describe. A set without one gets its values.
 * @param {string} labels
 * @param {Scenario[]} scenarios With several, as in a check, the labels must name the scenario too.
 * @returns {SetNote[]}
 */
const setNotes = (labels, scenarios) => scenarios.flatMap(of => {
  const { name: scenario, labels: swept } = of;
  const descriptions = { ...of.values, ...of.descriptions };
  if (scenarios.length > 1 && !hasName(labels, scenario)) return [];
  const lines = new Set(labels.split('\n').map(line => line.split(' (')[0]));
  const bare = Object.values(swept ?? {}).filter(one => lines.has(one.values) && !hasName(labels, one.factors));
  const key = bare.slice(0, 1).map(one => ({ names: 'Labels', text: one.factors }));
  return key.concat([...new Set(Object.values(descriptions))].flatMap(text => {
    const named = Object.keys(descriptions).filter(name => descriptions[name] === text && hasName(labels, name));
    // A series stands for all its arms.
    const names = named.filter(name => !hasName(labels, `${name}: ${text}`)
      && !named.some(other => other !== name && hasName(name, other))).join(', ');
    return names ? [{ names: scenarios.length > 1 ? `${names} (${scenario})` : names, text }] : [];
  }));
});

/**
 * A chart's caption; none without notes.
 * @param {SetNote[]} notes
 */
const captionOf = notes => notes.length === 0 ? [] : [element('p', { class: 'set-notes' },
  ...notes.map(({ names, text }) => element('span', {}, element('b', {}, names), `: ${text}`)))];
