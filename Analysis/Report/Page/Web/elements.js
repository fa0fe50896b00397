// SVG elements, cards and buttons. Text only ever becomes a text node.

/**
 * @template {keyof SVGElementTagNameMap} K
 * @param {K} name
 * @param {Attributes} attributes
 * @param {Content[]} inside
 */
const shape = (name, attributes = {}, ...inside) =>
  fill(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, inside);

/**
 * @param {() => void} act
 * @param {Attributes} attributes
 * @param {Content[]} inside
 */
const button = (act, attributes, ...inside) => {
  const made = element('button', { type: 'button', ...attributes }, ...inside);
  made.addEventListener('click', act);
  return made;
};

/**
 * Makes a shape respond to click, Enter and Space.
 * @param {SVGElement} made
 * @param {() => void} act
 */
const onPress = (made, act) => {
  made.addEventListener('click', act);
  made.addEventListener('keydown', event => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    act();
  });
};

/**
 * A dropdown that redraws the tab on change; hidden with fewer than two options.
 * @param {string} label
 * @param {string[]} texts
 * @param {number} at
 * @param {(at: number) => void} choose
 */
const selector = (label, texts, at, choose) => {
  const made = element('select', { 'aria-label': label }, ...texts.map(text => element('option', {}, text)));
  made.selectedIndex = at;
  made.hidden = texts.length < 2;
  made.addEventListener('change', () => {
    choose(made.selectedIndex);
    redraw();
  });
  return made;
};

/**
 * Prevents line breaks between a number and its unit, or within a short name.
 * @param {string} text
 * @returns {Content[]}
 */
const unbroken = text => text.split(/(\d+ of \d+|[-+]?\d[\d.,]* (?:s|ms|pp|h|min|runs?|seeds?)\b|\b\w+(?:-\w+)+)/)
  .map((part, i) => i % 2 === 1 && part.length < 28 ? element('span', { class: 'whole' }, part) : part);

/** The class of a `Tone`. @param {number} tone @returns {ToneClass} */
const toneOf = tone => tone === 1 ? 'good' : tone === 2 ? 'bad' : '';

/** @typedef {{ text: string, tone: number, rank?: string, problems?: string }} SetBadge Old ones have only a text. */

/** A set's rank, and then its problems in red. @param {SetBadge} badge */
const badgeOf = ({ text, tone, rank = text, problems = '' }) => [
  element('span', { class: toneOf(tone) || 'soft' }, rank), rank && problems ? '; ' : '',
  ...problems ? [element('span', { class: 'bad' }, problems)] : []];

/** The colours of the sets after the baseline, and those of all else, which are the ones that sets get last. */
const setColours = ['set-1', 'set-2', 'set-3', 'set-4', 'set-5', 'set-6', 'set-7'],
  otherColours = ['base-case', 'set-4', 'set-5', 'set-6', 'set-7', 'set-3'];

/** The lines' patterns, one for each time that the colours are used up. */
const linePatterns = ['', ' dashed', ' dotted', ' dash-dotted', ' long-dashed'];

/** The classes of a series. Anything but a set has a negative number. @param {number} colour */
const colourClass = colour => {
  if (colour === 0) return 'set-0';
  const colours = colour < 0 ? otherColours : setColours, index = Math.abs(colour) - 1;
  return colours[index % colours.length] + linePatterns[Math.floor(index / colours.length) % linePatterns.length];
};

/**
 * The class that gives a set the same colour in every chart.
 * @param {Scenario} scenario
 * @param {string} set
 */
const colourOf = (scenario, set) => colourClass(Math.max(0, scenario.sets.indexOf(set)));

/** @param {string} condition */
const conditionName = condition => condition === 'calm' ? 'base case' : condition;

/**
 * Toggle buttons for a chart's sets; none if all sets fit.
 * @param {Scenario} scenario
 */
const setToggles = scenario => scenario.sets.length <= mostLanes ? [] : scenario.sets.map(set => button(() => {
  const others = scenario.shown.filter(one => one !== set);
  scenario.shown = others.length === scenario.shown.length ? [...others.slice(0, mostLanes - 1), set]
    : others.length > 0 ? others : scenario.shown;
  scenario.state.shown = scenario.shown;
  redraw();
}, { class: colourOf(scenario, set), 'aria-pressed': scenario.shown.includes(set) }, set));

/**
 * Draws tabs as cards side by side. A card with a chart gets a button that downloads it.
 * @param {HTMLElement} host
 * @param {Tab[]} tabs
 * @param {Scenario[]} scenarios Those whose sets the captions describe.
 */
const drawCards = (host, tabs, scenarios = page.scenarios) => {
  const cards = tabs.map(tab => {
    const heading = tab.heading ?? tab.title, plot = element('div', { class: 'plot' });
    const save = button(() => download(plot, heading),
      { class: 'download', 'aria-label': `Download SVG: ${heading}` }, '↓ SVG');
    host.append(element('section', { class: 'panel card' },
      element('div', { class: 'panel-head' }, element('h2', {}, heading), save), plot));
    return { tab, plot, save, heading };
  });
  // Charts take the size of their card, so all cards must be in place first.
  for (const { tab, plot, save, heading } of cards) {
    tab.draw(plot);
    save.hidden = !plot.querySelector('svg.chart');
    if (plot.scrollWidth > plot.clientWidth + 1)
      fill(plot, { tabindex: 0, role: 'group', 'aria-label': heading }, []);
    plot.after(...captionOf(setNotes(`${heading}\n${labelsIn(plot)}`, scenarios)));
  }
  // Neighbours show a note once. It stays in the others for their downloads.
  const notes = [...host.querySelectorAll('.panel :is(.note, .set-notes)')], texts = notes.map(one => one.textContent);
  if (cards.length > 1) notes.forEach((note, i) => note.toggleAttribute('hidden', texts.indexOf(texts[i]) < i));
};

/**
 * Downloads a card's chart as a standalone SVG, with its title, caption and on-screen colours.
 * @param {HTMLElement} plot
 * @param {string} title
 */
const download = (plot, title) => {
  const chart = /** @type {SVGSVGElement} */ (plot.querySelector('svg.chart'));
  const copy = /** @type {SVGSVGElement} */ (chart.cloneNode(true)), copies = copy.querySelectorAll('*');
  const names = ['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linejoin', 'opacity'];
  const ofText = ['font-size', 'font-weight', 'paint-order'];
  chart.querySelectorAll('*').forEach((original, i) => {
    const style = getComputedStyle(original);
    for (const name of [...names, ...(original instanceof SVGTextContentElement ? ofText : [])])
      copies[i].setAttribute(name, style.getPropertyValue(name).replace('rgba(0, 0, 0, 0)', 'none'));
    for (const name of ['class', 'style', 'tabindex', 'role']) copies[i].removeAttribute(name);
  });
  const card = getComputedStyle(/** @type {Element} */ (plot.parentElement)), edge = 16, top = 42, line = 18;
  const heading = [title, chart.dataset.subject].filter(Boolean).join(': ');
  const width = Math.max(chart.viewBox.baseVal.width, widthOf(heading, 15, true)) + 2 * edge;
  const studies = page.scenarios.filter(one => one.name === page.name);
  const notes = [
    ...[...plot.querySelectorAll('.note')].map(one => one.textContent ?? ''),
    ...setNotes(`${title}\n${labelsIn(plot)}`, page.scenarios).map(({ names, text }) => `${names}: ${text}`),
    // The details open with the study's size.
    ...studies.flatMap(one => [one.question, ...one.details?.sentences.slice(0, 1) ?? [], ...one.parts.errors]),
  ].flatMap(text => linesOf(text, width - 2 * edge, 13));
  const bottom = top + chart.viewBox.baseVal.height, height = bottom + line * notes.length + edge;
  const file = shape('svg', { width, height, viewBox: `0 0 ${width} ${height}`, 'font-family': card.fontFamily },
    shape('title', {}, heading), shape('rect', { width, height, fill: card.backgroundColor }),
    shape('text', { x: edge, y: 28, 'font-size': 15, 'font-weight': 700, fill: card.color }, heading),
    shape('g', { transform: `translate(${edge} ${top})` }, ...copy.childNodes),
    ...notes.map((text, i) =>
      shape('text', { x: edge, y: bottom + line * (i + 1), 'font-size': 13, fill: card.color }, text)));
  const href = URL.createObjectURL(new Blob([new XMLSerializer().serializeToString(file)], { type: 'image/svg+xml' }));
  const name = `${page.name || 'check'} ${title}`.toLowerCase().replace(/[^a-z0-9]+/g, '-').slice(0, 60);
  element('a', { href, download: `${name.replace(/-$/, '')}.svg` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
};

/** @param {Table} table */
const tableOf = table => [
  element('table', {}, element('caption', {}, table.title),
    element('thead', {}, element('tr', {}, ...table.header.map(text =>
      text === '' ? element('td') : element('th', { scope: 'col' }, text)))),
    element('tbody', {}, ...table.rows.map(row => element('tr', {}, ...row.map((text, column) =>
      column === 0 ? element('th', { scope: 'row' }, text) : element('td', {}, text)))))),
  ...(table.notes.length === 0 ? []
    : [element('ul', { class: 'soft' }, ...table.notes.map(note => element('li', {}, note)))]),
];
