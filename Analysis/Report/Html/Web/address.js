// The address of each view, and its entry in the browser's history. Another scenario, page or run gets a new entry.
// All else, such as the time or a chart's condition, updates the current one.

/** Browsers limit how often a page may change its address. */
const addressMilliseconds = 400;

const visit = {
  /** The fragment as this script last read or wrote it. Any other is a navigation that is yet to be shown. */
  fragment: /** @type {string | null} */ (null),
  /** The scenario, page and run of the current entry. */
  place: '',
  /** What the current entry still lacks. */
  unsaved: /** @type {{ fragment: string, scroll: number } | null} */ (null),
  timer: 0,
};

/** The window with the address bar: in `watch`, the report is in a frame. */
const addressWindow = () => frameElement ? parent : window;

const isAddressShown = () => addressWindow().location.hash === visit.fragment;

/** @param {string} fragment */
const urlOf = fragment => Object.assign(new URL(addressWindow().location.href), { hash: fragment });

/** Anybody can edit an address, so a broken value counts as none. @param {string | undefined} text */
const parseJson = text => {
  try {
    return JSON.parse(text ?? '');
  } catch {
    return undefined;
  }
};

/**
 * The selections in a scenario's charts that differ from their defaults, as `SCENARIO/KEY` with JSON.
 * @param {Scenario} scenario
 */
const listChartChoices = scenario => {
  // Charts write their defaults into the state when their pages are made.
  if (!scenario.defaults) tabsOf({ ...scenario, state: scenario.defaults = {} });
  return Object.entries(scenario.state).filter(([key]) => key !== 'nodes')
    .filter(([key, value]) => JSON.stringify(value) !== JSON.stringify(scenario.defaults?.[key]))
    .map(([key, value]) => [`${scenario.name}/${key}`, JSON.stringify(value)]);
};

/**
 * The reverse of `listChartChoices`.
 * @param {string} scenario
 * @param {URLSearchParams} query
 */
const readChartChoices = (scenario, query) => Object.fromEntries([...query]
  .filter(([name]) => name.startsWith(`${scenario}/`))
  .map(([name, text]) => [name.slice(scenario.length + 1), parseJson(text)]));

/** The address of the view on the screen. A scenario's first page has only its name, and a run implies Replay. */
const describeView = () => {
  const tab = page.tabs.find(({ title }) => title === page.tab);
  const own = tab?.address?.() ?? (tab && tab !== page.tabs[0] ? { tab: tab.title } : {});
  const query = new URLSearchParams([...Object.entries(own), ...page.scenarios.flatMap(listChartChoices)]).toString();
  const fragment = encodeURIComponent(page.name ?? '') + (query && `?${query}`);
  return { fragment: fragment && `#${fragment}`, place: [page.name, page.tab, own.set, own.seed, own.in].join('\n') };
};

const saveAddress = () => {
  const { history, location } = addressWindow(), { unsaved } = visit;
  visit.unsaved = null;
  if (!unsaved || !isAddressShown()) return;
  history.replaceState({ scroll: unsaved.scroll }, '', urlOf(unsaved.fragment));
  visit.fragment = location.hash;
};

const saveAddressInTurn = () => {
  visit.timer = visit.unsaved ? setTimeout(saveAddressInTurn, addressMilliseconds) : 0;
  saveAddress();
};

/** @param {boolean} isByReader False if an address or new data chose the view, which adds no entry. */
const recordAddress = isByReader => {
  if (page.isLoading || !isAddressShown()) return;
  const { history, location } = addressWindow(), { fragment, place } = describeView();
  if (isByReader && place !== visit.place) {
    saveAddress();
    history.pushState(null, '', urlOf(fragment));
    visit.fragment = location.hash;
  }
  visit.place = place;
  const isSaved = fragment === visit.fragment && scrollY === (history.state?.scroll ?? 0);
  visit.unsaved = isSaved ? null : { fragment, scroll: scrollY };
  if (!visit.timer) saveAddressInTurn();
};

/** Records the view once the current action has ended, so that an action of several steps makes one entry. */
const updateAddress = () => {
  if (!page.isLoading) queueMicrotask(() => recordAddress(true));
};

/**
 * Shows a scenario, or for '' the overview of the file, as a new entry.
 * @param {string} name
 * @param {string} tab The title of a page; by default the first.
 */
const goTo = async (name, tab = '') => {
  // It may take over from an address that is still loading.
  visit.fragment ??= addressWindow().location.hash;
  if (await showScenario(name, { tab })) recordAddress(true);
};

/** Shows the view in the address, or else the default. */
const showAddressed = async () => {
  const { history, location: { hash } } = addressWindow(), [name, search] = hash.split(/\?(.*)/s);
  const block = page.blocks.find(({ scenario }) => `#${encodeURIComponent(scenario)}` === name);
  const scenario = block?.scenario ?? (hasFileOverview() ? '' : page.blocks[0].scenario);
  const query = new URLSearchParams(search), scroll = history.state?.scroll ?? 0;
  const tab = query.get('tab') ?? (query.has('set') ? 'Replay' : '');
  // No fragment matches, so nothing is written into this entry before it is shown.
  Object.assign(visit, { fragment: null, unsaved: null });
  // An address from an older report, or an edited one, may select what a chart does not have.
  const isShown = await showScenario(scenario, { tab, query })
    .catch(() => showScenario(scenario, { tab, query: new URLSearchParams() }));
  if (!isShown) return;
  scrollTo(0, scroll);
  visit.fragment = hash;
  recordAddress(false);
};

const followAddress = () => {
  // The browser would restore the position before the view is drawn.
  if (!frameElement) history.scrollRestoration = 'manual';
  addressWindow().addEventListener('hashchange', () => page.blocks.length > 0 && showAddressed());
  // Sliders and cursors change their selections without a redraw.
  for (const type of ['scroll', 'pointerup', 'click', 'keyup', 'input', 'change'])
    addEventListener(type, updateAddress);
};
