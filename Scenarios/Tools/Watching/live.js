/// <reference path="../../../Analysis/Report/Html/Web/controls.js" />
'use strict';
// The controls of `flowsim watch`. The server holds all state, and validates every value. This script sends changes,
// shows the state that comes back, and hands each result to the report in the frame.

/** @typedef {{ name: string, text: string }} Named */
/** @typedef {Control & { isOfSet: boolean, isFolded: boolean, meaning: string }} LiveControl */

/**
 * @typedef {object} Panel
 * @property {string[]} scenarios
 * @property {string} scenario
 * @property {boolean} isStudy
 * @property {boolean} addsSets
 * @property {string[]} sets
 * @property {string} from
 * @property {Named[]} pins With their values.
 * @property {string | null} undo What Undo would restore.
 * @property {boolean} canDownload
 * @property {boolean} canPin
 * @property {boolean} canConfirm
 * @property {boolean} canReset
 * @property {LiveControl[]} controls
 * @property {string[]} notes
 * @property {string[]} estimates From the schedule, so they need no run.
 * @property {number} tried
 * @property {number} confirmation Its number, from 1.
 * @property {string | null} freshSeeds
 * @property {string} flags
 * @property {string} flagsOf The set that the controls show.
 * @property {string} fileName
 * @property {string} command
 * @property {string[]} needs
 */

/**
 * @typedef {object} State
 * @property {string} session Differs at every start of the server.
 * @property {number} revision Grows with every update.
 * @property {number} generation Grows with every change.
 * @property {boolean} isPlanning
 * @property {boolean} isValid
 * @property {boolean} isCurrent Whether the latest result is of this generation.
 * @property {string | null} error
 * @property {string | null} elsewhere
 * @property {string[]} notices What happened to pins, values and confirmations.
 * @property {Named[]} offers The sessions that can be resumed.
 * @property {string | null} savedAs
 * @property {string | null} baseline
 * @property {number} progress From 0 to 1.
 * @property {number} laterBroken
 * @property {number} seeds
 * @property {number} ofSeeds
 * @property {number} screen The revision of the latest result.
 * @property {string | null} data That result, unless it was drawn before.
 * @property {Panel | null} panel
 */

/** @typedef {{ action: string, name?: string, value?: string }} Change */
/** @typedef {Window & { FlowSim?: { show(data: unknown): Promise<void> } }} ReportWindow */

/** @type {State | null} */
let state = null;
/** Changes that the server has not acknowledged; the first is in flight. @type {Change[]} */
const unsent = [];
/** The generation of the last acknowledged change. */
let awaited = 0;
let isConnected = true;
/** The session whose offer to resume was declined. */
let declinedSession = '';
/** The scenario and the kinds of the controls that were built. */
let layout = '';
/** @type {Map<string, (control: Control) => void>} */
const updaters = new Map();

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** What a button says while an error keeps it from working. */
const fixFirst = 'Fix the error first.';

/** What a disabled button says without an error. @type {Record<string, string>} */
const whyDisabled = { pin: 'Change a parameter first.', confirm: 'Wait for the result of this confirmation.' };

/** @param {number} number @param {string} noun */
const count = (number, noun) => `${number} ${noun}${number === 1 ? '' : 's'}`;

/** @param {number} milliseconds */
const pause = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

/** Whether the state includes every change made here. */
const isSettled = () => state !== null && unsent.length === 0 && state.generation >= awaited && !state.isPlanning;

/** Sends changes in order. Only a slider's last queued value is sent. @param {Change} change */
const send = async change => {
  const last = unsent.at(-1);
  if (unsent.length > 1 && change.action === 'set' && last?.action === 'set' && last.name === change.name) unsent.pop();
  unsent.push(change);
  for (const id of ['said', 'not-resumed']) write(byId(id), '');
  showStatus();
  if (unsent.length > 1) return;
  while (unsent.length > 0) {
    // Resume has a message of its own, as there is no panel while the file is broken.
    const said = byId(unsent[0].action === 'resume' ? 'not-resumed' : 'said');
    try {
      const response = await fetch('live/change',
        { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(unsent[0]) });
      if (response.ok) awaited = await response.json();
      else write(said, `Not applied: ${await response.text()}.`);
    } catch {
      write(said, 'Not applied: flowsim watch does not answer.');
    }
    unsent.shift();
  }
  render();
};

/** @param {LiveControl} control */
const addControl = control => {
  const { box, update } = buildControl(control, value => send({ action: 'set', name: control.id, value }));
  updaters.set(control.id, update);
  box.title = control.meaning;
  box.append(element('p', { class: 'hint meaning' }, control.meaning));
  return box;
};

/** Whether a click repeats the one before it, as in a double click. @param {MouseEvent} event */
const isRepeated = event => event.detail > 1;

/**
 * Rebuilds a list only if its items changed, so that the focus stays.
 * @template T
 * @param {HTMLElement} list
 * @param {T[]} items
 * @param {(item: T) => HTMLElement} itemOf
 */
const showList = (list, items, itemOf) => {
  const key = JSON.stringify(items);
  if (list.dataset.key === key) return;
  list.dataset.key = key;
  list.replaceChildren(...items.map(itemOf));
};

/** @param {string} id @param {string[]} options @param {string} chosen */
const showSelect = (id, options, chosen) => {
  const select = /** @type {HTMLSelectElement} */ (byId(id));
  showList(select, options, option => element('option', { value: option }, option));
  select.value = chosen;
  byId(`${id}-row`).hidden = options.length < 2;
};

/** @param {Named} pin */
const buildPin = ({ name, text }) => {
  const remove = element('button', { type: 'button', 'aria-label': `Unpin ${name}` }, 'Unpin');
  remove.addEventListener('click', event => {
    if (isRepeated(event)) return;
    send({ action: 'unpin', name });
    byId('pin').focus();
  });
  return element('li', {}, element('div', {}, element('b', {}, name), element('p', { class: 'hint' }, text)), remove);
};

/** @param {Panel} panel */
const triedText = panel => {
  const tried = `${count(panel.tried, panel.isStudy && !panel.addsSets ? 'variant' : 'candidate')} tried.`;
  if (panel.freshSeeds) return `${tried} These seeds were used for none of them.`;
  return panel.tried > 1 ? `${tried} The best of many can be luck: confirm it.` : tried;
};

/** Builds the controls again only if their kinds changed, and updates their values. @param {Panel} panel */
const showControls = ({ scenario, controls }) => {
  const wanted = JSON.stringify([scenario, controls.map(control => [control.id, control.label, control.isSwitch,
    control.choices, control.isMenu, control.isFolded, control.stops.length > 0])]);
  const more = /** @type {HTMLDetailsElement} */ (byId('more'));
  const ofSet = controls.filter(control => control.isOfSet), folded = ofSet.filter(control => control.isFolded);
  if (wanted !== layout) {
    byId('controls').replaceChildren(...ofSet.filter(control => !control.isFolded).map(addControl));
    byId('folded').replaceChildren(...folded.map(addControl));
    byId('shared').replaceChildren(...controls.filter(control => !control.isOfSet).map(addControl));
    more.hidden = folded.length === 0;
    more.open = folded.length === ofSet.length;
  }
  layout = wanted;
  for (const control of controls) updaters.get(control.id)?.(control);
  const changed = folded.filter(control => control.value !== control.start).length;
  write(byId('more-title'),
    `${count(folded.length, 'setting')} not in the file${changed > 0 ? `, ${changed} changed` : ''}`);
  if (folded.some(control => control.error !== null)) more.open = true;
};

/** @param {Panel} panel @param {State} now */
const showPanel = (panel, now) => {
  showControls(panel);
  write(byId('heading'), panel.addsSets ? 'Candidate' : panel.isStudy ? 'Upgrade study' : 'Parameters');
  showSelect('scenario', panel.scenarios, panel.scenario);
  showSelect('from', panel.sets, panel.from);
  showList(byId('pins'), panel.pins, buildPin);
  const needs = panel.needs.length > 0 ? [`The download needs these files: ${panel.needs.join(', ')}.`] : [];
  showList(byId('notes'), [...now.elsewhere ? [now.elsewhere] : [], ...panel.notes, ...needs],
    note => element('li', {}, note));
  byId('pin').hidden = !panel.addsSets;
  byId('flags').hidden = panel.isStudy;
  byId('undo').hidden = panel.undo === null;
  write(byId('undo'), `Undo: restore ${panel.undo}`);
  write(byId('saved'), now.savedAs ? `Saved in ${now.savedAs}` : '');
  const enabled = { pin: panel.canPin, flags: now.isValid, download: panel.canDownload, confirm: panel.canConfirm,
    'save-report': now.isValid, reset: panel.canReset };
  // Not `disabled`, which would drop the keyboard focus.
  for (const [id, isOn] of Object.entries(enabled)) byId(id).setAttribute('aria-disabled', String(!isOn));
  write(byId('tried'), triedText(panel));
  if (panel.canConfirm && byId('said').textContent === whyDisabled.confirm) write(byId('said'), '');
  byId('panel').hidden = false;
};

/** @param {State} now @returns {[kind: string, text: string]} */
const statusOf = now => {
  const outdated = now.screen > 0 ? ' The results below are outdated.' : '';
  const saved = now.savedAs ? ` The session is saved in ${now.savedAs}.` : '';
  if (!isConnected) return ['failed', `flowsim watch has stopped. This is its last result.${saved}`];
  if (isSettled() && (!now.isValid || now.error))
    return ['failed', (now.error ? 'Stopped by an error.' : 'A value is invalid.') + (now.isCurrent ? '' : outdated)];
  const broken = isSettled() && now.laterBroken > 0
    ? ` ${count(now.laterBroken, 'more run')} had symptoms or failed.` : '';
  // In a study, a symptom is a result, not a failure.
  const pending = broken && !now.panel?.isStudy ? 'failed' : 'interim';
  if (!isSettled() || !now.isCurrent) return [pending, `Simulating…${outdated}${broken}`];
  const fresh = now.panel?.freshSeeds
    ? ` (confirmation ${now.panel.confirmation}, on fresh seeds ${now.panel.freshSeeds})` : '';
  const seeds = `${now.seeds} of ${count(now.ofSeeds, 'seed')}${fresh}`;
  return now.seeds < now.ofSeeds ? [pending, `Interim: ${seeds}.${broken}`] : ['final', seeds];
};

const showStatus = () => {
  if (state === null) return;
  const [kind, text] = statusOf(state), isCurrent = isSettled() && state.isCurrent;
  byId('bar').className = kind;
  write(byId('status'), text);
  write(byId('baseline'), state.baseline ? `Baseline: ${state.baseline}` : '');
  // Show estimates for the current values only until the final result arrives.
  const estimates = kind === 'interim' && isSettled() ? state.panel?.estimates ?? [] : [];
  showList(byId('estimates'), estimates, estimate => element('li', {}, estimate));
  byId('results').classList.toggle('stale', !isCurrent);
  byId('results').setAttribute('aria-busy', String(!isCurrent));
  const progress = /** @type {HTMLProgressElement} */ (byId('progress'));
  progress.hidden = kind !== 'interim';
  progress.value = isSettled() ? state.progress : 0;
};

const render = () => {
  if (state === null) return;
  showStatus();
  if (!isSettled()) return;
  write(byId('error'), state.error ?? '');
  byId('error').hidden = state.error === null;
  if (state.isValid && byId('said').textContent === fixFirst) write(byId('said'), '');
  showList(byId('notices'), state.notices, notice => element('li', {}, notice));
  showList(byId('sessions'), state.offers, ({ name, text }) => element('option', { value: name }, `${text} (${name})`));
  byId('offer').hidden = declinedSession === state.session || state.offers.length === 0;
  if (state.panel) showPanel(state.panel, state);
};

/** @param {string} data */
const draw = async data => {
  const frame = /** @type {HTMLIFrameElement} */ (byId('results'));
  const report = () => /** @type {ReportWindow | null} */ (frame.contentWindow)?.FlowSim;
  while (!report() || frame.contentDocument?.readyState !== 'complete') await pause(20);
  await report()?.show(JSON.parse(data));
};

/** Long-polls the server for state. A result is drawn before the status calls it current. */
const follow = async () => {
  for (;;) {
    /** @type {State} */
    let next;
    try {
      const known = state && isConnected ? `?after=${state.revision}&drawn=${state.screen}` : '';
      next = await (await fetch(`live/state${known}`)).json();
    } catch {
      isConnected = false;
      awaited = 0;
      showStatus();
      await pause(2000);
      continue;
    }
    if (next.data !== null) {
      // Another browser or a save may have begun a generation, which the status does not describe yet.
      awaited = Math.max(awaited, next.generation);
      showStatus();
      await draw(next.data);
    }
    if (next.error !== state?.error) write(byId('not-resumed'), '');
    state = next;
    isConnected = true;
    render();
    await pause(15);
  }
};

/**
 * Acts on a button once the server has every change, as a click may follow a typed value at once.
 * @param {string} id
 * @param {(panel: Panel) => unknown} act
 */
const onClick = (id, act) => byId(id).addEventListener('click', async event => {
  if (isRepeated(event)) return;
  while (isConnected && !isSettled()) await pause(15);
  if (state?.panel && byId(id).getAttribute('aria-disabled') !== 'true') act(state.panel);
  else if (id !== 'reset') write(byId('said'), state?.isValid ? whyDisabled[id] : fixFirst);
});

/**
 * Hands a file to the browser only once all of it has arrived, so that a failure can be told.
 * @param {string} route
 * @param {string} name
 * @param {string} success
 */
const download = async (route, name, success) => {
  try {
    const response = await fetch(route);
    if (!response.ok) return write(byId('said'), `Not downloaded: ${await response.text()}.`);
    element('a', { href: URL.createObjectURL(await response.blob()), download: name }).click();
    return write(byId('said'), success);
  } catch {
    return write(byId('said'), 'Not downloaded: flowsim watch does not answer.');
  }
};

/** A frame cannot break across sheets, so a copy of its content is printed, with its styles in a shadow tree. */
const copyForPrint = () => {
  const frame = /** @type {HTMLIFrameElement} */ (byId('results')), report = frame.contentDocument;
  if (!report) return;
  /** @param {boolean} isPaper */
  const resize = isPaper => {
    frame.classList.toggle('paper', isPaper);
    frame.contentWindow?.dispatchEvent(new Event('resize'));
  };
  resize(true);
  const copy = /** @type {HTMLElement} */ (report.body.cloneNode(true)), styles = new CSSStyleSheet();
  for (const [i, menu] of report.querySelectorAll('select').entries())
    copy.querySelectorAll('select')[i].selectedIndex = menu.selectedIndex;
  styles.replaceSync(report.querySelector('style')?.textContent ?? '');
  const shadow = byId('printout').shadowRoot ?? byId('printout').attachShadow({ mode: 'open' });
  shadow.adoptedStyleSheets = [styles];
  shadow.replaceChildren(element('div', { class: 'paper' }, copy));
  resize(false);
};

addEventListener('beforeprint', copyForPrint);
for (const action of ['pin', 'reset', 'confirm', 'undo']) onClick(action, () => send({ action }));
byId('resume').addEventListener('click', event => {
  if (!isRepeated(event)) send({ action: 'resume', name: /** @type {HTMLSelectElement} */ (byId('sessions')).value });
});
byId('decline').addEventListener('click', () => {
  declinedSession = state?.session ?? '';
  render();
});
onClick('download', panel => download('live/scenario', panel.fileName, `To reproduce: ${panel.command}`));
onClick('save-report', panel => download('live/report', panel.fileName.replace(/yaml$/, 'html'), ''));
onClick('flags', async panel => {
  const isCopied = await navigator.clipboard.writeText(panel.flags).then(() => true, () => false);
  write(byId('dialog-title'), isCopied ? `Copied the flags of ${panel.flagsOf}` : `Copy the flags of ${panel.flagsOf}`);
  write(byId('dialog-text'), panel.flags.replaceAll(' --', ' \\\n--'));
  /** @type {HTMLDialogElement} */ (byId('dialog')).showModal();
  if (!isCopied) getSelection()?.selectAllChildren(byId('dialog-text'));
});
for (const [id, action] of [['scenario', 'select'], ['from', 'start-at']]) {
  const select = /** @type {HTMLSelectElement} */ (byId(id));
  select.addEventListener('change', () => send({ action, name: select.value }));
}
follow();
