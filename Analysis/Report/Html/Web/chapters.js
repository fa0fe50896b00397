// The lists beside the node timeline: the run's story, a node's history, or the set's divergences.

/**
 * A node's changes of state, with their reasons.
 * @param {Run} run
 * @param {NodeHistory} node
 * @returns {Chapter[]}
 */
const historyOf = (run, node) => (node.states ?? []).map(state => {
  const at = state[0] / 1000;
  const wrong = run.events?.divergences.find(one => one.node === node.name && one.at === at);
  const reasons = [stopCauses[node.processes.find(one => one.until === at)?.ended ?? ''],
    node.processes.find(one => one.from === at)?.came, wrong && `first wrong block ${wrong.height}`].filter(Boolean);
  return { at, time: clockText(run, at), isTrouble: Boolean(wrong), nodes: [],
    text: stateText(run, state) + (reasons.length > 0 ? ` (${reasons.join('; ')})` : '') };
});

/**
 * @param {Scenario} scenario
 * @param {RunKey} run
 * @param {string | null} node
 */
const runCommand = ({ name, repeat }, run, node = null) =>
  commandOf({ name: run.scenario ?? name, repeat }, run.set, node ? 'replay' : 'explain', run.seed, null, node);

/**
 * Draws the chosen list, and buttons for the others.
 * @param {HTMLElement} host
 * @param {Scenario} scenario
 * @param {Run[]} runs
 * @param {(at: number, chapter?: number) => void} seek
 * @returns {(at: number) => void} Marks the entry of a moment.
 */
const drawLists = (host, scenario, runs, seek) => {
  const state = timelineState(scenario), [run] = runs, { played } = run, owner = runs[state.side ?? 0] ?? run;
  const node = owner.all.find(one => one.name === state.node && one.states), cases = caseList(scenario, run.set);
  const titles = Object.entries({ story: played && (runs.length > 1 ? 'Story (left)' : 'Story'),
    cases: cases.length > 0 && 'Divergences', node: node?.name }).filter(([, title]) => title);
  const shown = (titles.find(([name]) => name === state.aside) ?? titles[0])?.[0];
  host.replaceChildren(element('div', { class: 'keys' }, ...titles.map(([name, title]) => button(() => {
    state.aside = name;
    redraw();
  }, { 'aria-pressed': name === shown }, String(title)))), ...(shown === 'cases' ? cases : []));
  if (shown === 'cases') return () => {};

  const own = shown === 'node' ? node : undefined, entries = own ? historyOf(owner, own) : played?.chapters ?? [];
  const buttons = entries.map((one, i) => button(() => seek(one.at, own ? undefined : i),
    { class: one.isTrouble ? 'chapter trouble' : 'chapter' }, element('b', {}, one.time), ' ',
    element('span', {}, one.text)));
  const list = element('div', { id: 'chapters' },
    ...(own && runs.length > 1 ? [element('p', {}, `In ${owner.set}:`)] : []), ...buttons,
    ...(!own && played?.omitted ? [element('p', {}, `Minor events omitted: ${played.omitted}`)] : []),
    element('code', {}, runCommand(scenario, own ? owner : run, own?.name)));
  host.append(list);
  let current = -1;
  return at => {
    const next = played && !own ? chapterAt(played, at, state.chapter) : entries.findLastIndex(one => one.at <= at);
    if (next === current) return;
    buttons[current]?.removeAttribute('aria-current');
    buttons[current = next]?.setAttribute('aria-current', 'true');
  };
};
