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
const toneOf = tone => /** @type {const} */ (['', 'good', 'bad', 'worse'])[tone] ?? '';

/** The colours of the sets after the baseline, and those of all else, which are the ones that sets get last. */
const setColours = ['set-1', 'set-2', 'set-3', 'set-4', 'set-5', 'set-6', 'set-7'],
  otherColours = ['base-case', 'set-4', 'set-5', 'set-6', 'set-7', 'set-3'];

/** The lines' patterns, as in `SetStyle` in C#. With the colours, they repeat only after 35 sets. */
const linePatterns = ['solid', 'dashed', 'dotted', 'dash-dotted', 'long-dashed'];

/** The classes of a series: its colour and dashes. Anything but a set has a negative number. @param {number} colour */
const colourClass = colour => {
  const colours = colour < 0 ? otherColours : setColours, index = Math.abs(colour) - 1;
  const pattern = linePatterns[(colour < 0 ? index : colour) % linePatterns.length];
  return `${colour === 0 ? 'set-0' : colours[index % colours.length]} ${pattern}`;
};

/**
 * A set's `Series.Colour`. Sets that the scenario lacks, such as those of earlier checks, follow its own.
 * @param {Scenario} scenario
 * @param {string} set
 * @param {string[]} others
 */
const styleOf = ({ sets }, set, others) => Math.max(0, [...new Set([...sets, ...others])].indexOf(set));

/**
 * Draws tabs as cards side by side. A card with a chart gets a button that downloads it.
 * @param {HTMLElement} host
 * @param {Tab[]} tabs
 * @param {Scenario[]} scenarios Those whose sets the captions describe.
 */
const drawCards = (host, tabs, scenarios = page.scenarios) => {
  const cards = tabs.map(tab => {
    const heading = tab.heading ?? tab.title, plot = element('div', { class: 'plot' });
    const save = button(() => download(plot, tab.title, scenarios),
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
