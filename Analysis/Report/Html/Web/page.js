'use strict';
// The page layout: the question, the tabs, and the replay command for a click. Each kind of panel has a
// function in `kinds`, which returns its cards. All verdicts and sentences come with the data, and are written as text.

/**
 * @typedef {{ kind: string }} Panel
 * @typedef {'' | 'good' | 'bad' | 'worse'} ToneClass
 * @typedef {{ scenario: string, data: string }} Block A scenario as deflated JSON in Base64.
 *
 * @typedef {object} Scenario `PageScenario` in C#, plus the reader's selections.
 * @property {string} name
 * @property {string} question
 * @property {AnswerParts} parts
 * @property {string} markdown The text of "Copy answer".
 * @property {string[]} codes Those of all problems.
 * @property {string[]} sets
 * @property {Record<string, string>} descriptions By set or condition.
 * @property {{ file: string, options: string, seeds?: string }} repeat
 * @property {Triage} triage
 * @property {Panel | null} main
 * @property {{ title: string, charts: Panel[] }[]} pages Those of the Charts tab.
 * @property {RunPanel | null} replay
 * @property {Details | null} details
 * @property {DivergenceList | null} divergences
 * @property {Record<string, any>} state Selections by panel, kept across data updates. The address has them as JSON.
 * @property {Record<string, any>} [defaults] The state before any selection.
 *
 * @typedef {object} Tab A page of the report, or a card on one.
 * @property {string} title
 * @property {string} [group] The title of the tab that it shares with other pages.
 * @property {string} hint
 * @property {(host: HTMLElement) => void} draw
 * @property {string} [heading] The title of its card.
 * @property {boolean} [isBare] Whether it makes its own cards.
 * @property {() => Record<string, string>} [address] The fields that select the page and what it shows.
 * @property {() => void} [leave] Called before another tab or scenario is shown.
 */

/** @type {Record<string, (panel: any, scenario: Scenario) => Tab[]>} */
const kinds = {};

const page = {
  /** @type {Block[]} */ blocks: [],
  /** @type {Tab[]} */ tabs: [],
  /** @type {Scenario[]} Those on the screen. */ scenarios: [],
  /** The scenario on the screen; '' for the overview of the file, and null before the first data. */
  name: /** @type {string | null} */ (null),
  /** The title of the page on the screen. */
  tab: '',
  /** @type {Map<string, string>} The page that each tab showed last. */ opened: new Map(),
  /** Counts the calls of `showScenario`, so that a slow one does not overwrite a later one. */
  turn: 0,
  /** Whether such a call is under way, so that `name` is not yet on the screen. */
  isLoading: true,
  /** @type {Map<string, Record<string, any>>} */ states: new Map(),
};

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Shows the clicked item's description and replay command in the footer.
 * @param {string} story
 * @param {string} command
 */
const tell = (story, command) => {
  byId('story').replaceChildren(...(story === '' ? [] : unbroken(story)));
  byId('command').textContent = command;
  byId('copy').hidden = command === '';
  byId('program').hidden = story !== '';
};

/**
 * Quotes one argument by the rules of `ShellQuoting` in C#.
 * @param {string} word
 */
const quoted = word => {
  /** @type {{ forms: { unfit: string | null, mark: string, escapes: { pattern: string, with: string }[] }[] }} */
  const { forms } = JSON.parse(byId('command').dataset.quoting ?? '');
  const [{ mark, escapes }] = forms.filter(({ unfit }) => unfit === null || !new RegExp(unfit).test(word));
  return mark + escapes.reduce((text, one) => text.replace(new RegExp(one.pattern, 'g'), one.with), word) + mark;
};

/**
 * The command that repeats the runs of a set, explains a view of one, or replays a node.
 * @param {Pick<Scenario, 'name' | 'repeat'>} scenario
 * @param {string} set
 * @param {number | null} seed
 * @param {number | null} view
 * @param {string | null} node
 */
const commandOf = (scenario, set, verb = 'run', seed = null, view = null, node = null) => [
  'flowsim', verb, scenario.repeat.file, ...(view === null ? [] : [view]), '--scenario', quoted(scenario.name),
  '--set', quoted(set), ...(seed === null ? [] : ['--seed', seed]), ...(node === null ? [] : ['--node', quoted(node)]),
].join(' ') + (seed === null ? scenario.repeat.seeds ?? '' : '') + scenario.repeat.options;

/** @param {string} data */
const unpack = data => {
  const bytes = Uint8Array.from(atob(data), letter => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'))).json();
};

/**
 * Gives a scenario the reader's selections.
 * @param {Scenario} scenario
 * @param {URLSearchParams} [query] The address, if its selections replace the earlier ones.
 */
const restoreState = (scenario, query) => {
  const earlier = page.states.get(scenario.name) ?? {};
  scenario.state = query ? { ...readChartChoices(scenario.name, query), nodes: earlier.nodes } : earlier;
  page.states.set(scenario.name, scenario.state);
  if (query) readReplayAddress(scenario, query);
};

/** Redraws the selected tab, preserving focus and scroll positions. */
const redraw = () => {
  const picture = byId('picture'), tab = page.tabs.find(one => one.title === page.tab);
  /** @param {string} selector */
  const all = selector => [.../** @type {NodeListOf<HTMLElement>} */ (picture.querySelectorAll(selector))];
  const stops = '[tabindex], button, select, input', scrollers = '.plot';
  const held = all(stops).findIndex(one => one === document.activeElement);
  const menu = document.activeElement?.matches('#picture select') && document.activeElement.ariaLabel;
  const places = all(scrollers).map(one => one.scrollLeft), [x, y] = [scrollX, scrollY];
  byId('story').dataset.hint = tab?.hint ?? '';
  picture.replaceChildren();
  if (tab?.isBare) tab.draw(picture);
  else if (tab) drawCards(picture, [tab]);
  all(scrollers).forEach((one, i) => one.scrollTo(places[i] ?? 0, 0));
  (all('select').find(one => menu && one.ariaLabel === menu) ?? all(stops)[held])?.focus({ preventScroll: true });
  scrollTo(x, y);
  updateAddress();
};

const leaveTab = () => page.tabs.find(one => one.title === page.tab)?.leave?.();

/** The title of the tab that holds a page. @param {Tab} tab */
const groupOf = tab => tab.group ?? tab.title;

/**
 * Shows a page, and selects its tab.
 * @param {string} title
 */
const chooseTab = title => {
  if (title !== page.tab) {
    leaveTab();
    tell('', '');
    byId('picture').replaceChildren();
    scrollTo(0, 0);
  }
  page.tab = title;
  const group = page.tabs.filter(one => one.title === title).map(groupOf).at(0) ?? '', views = byId('views');
  const own = page.tabs.filter(one => one.group === group).map(one => one.title);
  page.opened.set(group, title);
  for (const one of byId('tabs').children)
    fill(one, { 'aria-selected': one.textContent === group, tabindex: one.textContent === group ? 0 : -1 }, []);
  if (own.join() !== [...views.children].map(one => one.textContent).join())
    views.replaceChildren(...own.map(one => button(() => chooseTab(one), {}, one)));
  for (const one of views.children) fill(one, { 'aria-pressed': one.textContent === title }, []);
  byId('picture').setAttribute('aria-label', title || 'Results');
  redraw();
};

/**
 * Shows a tab on the page that it showed last.
 * @param {string} group
 */
const chooseGroup = group => {
  const own = page.tabs.filter(one => groupOf(one) === group);
  chooseTab((own.find(one => one.title === page.opened.get(group)) ?? own[0]).title);
};

/** @param {Tab[]} tabs */
const showTabs = tabs => {
  const bar = byId('tabs'), groups = [...new Set(tabs.map(groupOf))];
  if (groups.join() !== [...bar.children].map(one => one.textContent).join()) {
    bar.replaceChildren(...groups.map((group, i) => {
      const made = button(() => chooseGroup(group), { role: 'tab', 'aria-controls': 'picture' }, group);
      // After a mouse click, the arrow keys belong to the Replay tab's time slider.
      made.addEventListener('click', event => event.detail > 0 && document.getElementById('time')?.focus());
      made.addEventListener('keydown', event => {
        const next = { ArrowRight: i + 1, ArrowLeft: i - 1, Home: 0, End: -1 }[event.key];
        if (next === undefined) return;
        event.preventDefault();
        const at = (next + groups.length) % groups.length;
        chooseGroup(groups[at]);
        /** @type {HTMLElement} */ (bar.children[at]).focus();
      });
      return made;
    }));
  }
  page.tabs = tabs;
  bar.hidden = tabs.length < 2;
  chooseTab(tabs.some(one => one.title === page.tab) ? page.tab : tabs[0]?.title ?? '');
};

/**
 * @param {string} title
 * @param {string[]} findings The sentences below it.
 */
const showHeader = (title, findings = [], isBad = false) => {
  byId('question').textContent = title;
  byId('question').classList.toggle('bad', isBad);
  byId('findings').textContent = findings.join(' ');
};

/**
 * Shows a scenario, or for '' the overview of the file.
 * @param {string} name
 * @param {{ tab: string, query?: URLSearchParams }} [target] Without one, the view stays and only its data is new.
 * @returns {Promise<boolean>} False if a later call took over.
 */
const showScenario = async (name, target) => {
  const turn = ++page.turn, block = page.blocks.find(one => one.scenario === name);
  page.isLoading = true;
  if (target) {
    leaveTab();
    Object.assign(page, { name, tab: target.tab, tabs: [] });
    tell('', '');
  }
  const check = document.getElementById('check');
  const [news, ...scenarios] = await Promise.all([check && !block ? unpack(check.textContent ?? '') : null,
    ...(block ? [block] : page.blocks).map(({ data }) => unpack(data))]);
  if (turn !== page.turn) return false;
  for (const scenario of scenarios) restoreState(scenario, target?.query);
  page.scenarios = scenarios;
  /** @type {HTMLSelectElement} */ (byId('choice')).value = name;
  byId('of-check').hidden = Boolean(block);
  byId('actions').replaceChildren(...block ? [copyAnswerButton(scenarios[0])] : []);
  if (target) {
    byId('picture').replaceChildren();
    scrollTo(0, 0);
  }
  if (block) {
    showHeader(scenarios[0].question || name);
    showTabs(tabsOf(scenarios[0]));
  } else {
    showFile(scenarios, news);
  }
  document.documentElement.dataset.ready = String(Math.round(performance.now()));
  page.isLoading = false;
  return true;
};

const hasFileOverview = () => page.blocks.length > 1 || document.getElementById('news') !== null;

/**
 * Draws new data, preserving scenario, tab, selections, focus and scroll positions where possible.
 * @param {Block[]} blocks As `ResultPage.Data` writes them.
 */
const show = async blocks => {
  if (blocks.length === 0) return;
  const names = blocks.map(block => block.scenario), choice = byId('choice');
  const isSame = names.join() === page.blocks.map(block => block.scenario).join();
  page.blocks = blocks;
  if (!isSame) {
    choice.replaceChildren(element('option', { value: '' }, 'All scenarios'),
      ...names.map(name => element('option', { value: name }, name)));
  }
  choice.hidden = !hasFileOverview();
  if (!page.name || !names.includes(page.name) || !isAddressShown()) await showAddressed();
  else if (await showScenario(page.name)) recordAddress(false);
};

Object.assign(window, { FlowSim: { show } });

addEventListener('DOMContentLoaded', () => {
  byId('choice').addEventListener('change', () => goTo(/** @type {HTMLSelectElement} */ (byId('choice')).value));
  byId('copy').addEventListener('click', () => copyText(byId('copy'), byId('command').textContent ?? ''));
  byId('uncopied-close').addEventListener('click', () => /** @type {HTMLDialogElement} */ (byId('uncopied')).close());
  followAddress();
  addEventListener('resize', redraw);
  show([...document.querySelectorAll('script[data-scenario]')].map(block =>
    ({ scenario: block.getAttribute('data-scenario') ?? '', data: block.textContent ?? '' })))
    .catch(error => {
      byId('question').textContent = 'This report cannot be shown. Run flowsim again, or use a newer browser.';
      throw error;
    });
});
