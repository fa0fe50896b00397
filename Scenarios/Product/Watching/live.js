'use strict';
// The controls of `flowsim watch`. The server holds all state, and validates every value. This script sends changes,
// shows the state that comes back, and hands each result to the report in the frame.

/**
 * @typedef {object} Control
 * @property {string} id
 * @property {string} label
 * @property {string} value The effective value, or the typed one while it is invalid.
 * @property {string} start The value in the file.
 * @property {string[]} stops The slider's positions; empty for no slider.
 * @property {number} position
 * @property {string[]} choices Check boxes instead of a field, if there are any.
 * @property {boolean} isSwitch One check box instead of a field.
 * @property {boolean} isDisabled
 * @property {string | null} hint
 * @property {string | null} error
 */

/**
 * @typedef {object} Panel
 * @property {string[]} scenarios
 * @property {string} scenario
 * @property {boolean} isStudy
 * @property {boolean} addsSets
 * @property {string[]} sets
 * @property {string} from
 * @property {string[]} pins
 * @property {boolean} canPin
 * @property {boolean} canReset
 * @property {Control[]} controls
 * @property {string[]} notes
 * @property {number} tried
 * @property {number} confirmations
 * @property {string | null} freshSeeds
 * @property {string} flags
 * @property {string} fileName
 * @property {string} command
 * @property {string[]} needs
 */

/**
 * @typedef {object} State
 * @property {number} revision Grows with every update.
 * @property {number} generation Grows with every change.
 * @property {boolean} isPlanning
 * @property {boolean} isValid
 * @property {boolean} isCurrent Whether the latest result is of this generation.
 * @property {string | null} error
 * @property {string | null} elsewhere
 * @property {number} progress From 0 to 1.
 * @property {number} laterHalts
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
/** Changes that the server has not acknowledged; the first is on its way. @type {Change[]} */
const unsent = [];
/** The generation of the last acknowledged change. */
let awaited = 0;
let isConnected = true;
/** What the controls were built for. */
let layout = '';
/** @type {Map<string, (control: Control) => void>} */
const updaters = new Map();

/** @param {string} id */
const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} name
 * @param {Record<string, string>} attributes
 * @param {...(Node | string)} children
 */
const make = (name, attributes, ...children) => {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...children);
  return made;
};

/** Leaves equal text alone, so that screen readers do not repeat it. @param {Element} target @param {string} text */
const write = (target, text) => {
  if (target.textContent !== text) target.textContent = text;
};

/** @param {number} number @param {string} noun */
const count = (number, noun) => `${number} ${noun}${number === 1 ? '' : 's'}`;

/** @param {number} milliseconds */
const pause = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

/** Whether the state includes every change made here. */
const isSettled = () => state !== null && unsent.length === 0 && state.generation >= awaited && !state.isPlanning;

/** Sends changes in order. Of a slider's waiting values only the last is sent. @param {Change} change */
const send = async change => {
  const last = unsent.at(-1);
  if (unsent.length > 1 && change.action === 'set' && last?.action === 'set' && last.name === change.name) unsent.pop();
  unsent.push(change);
  write(byId('said'), '');
  showStatus();
  if (unsent.length > 1) return;
  while (unsent.length > 0) {
    try {
      const response = await fetch('live/change',
        { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(unsent[0]) });
      if (response.ok) awaited = await response.json();
      else write(byId('said'), `Not applied: ${await response.text()}.`);
    } catch {
      write(byId('said'), 'Not applied: flowsim watch does not answer.');
    }
    unsent.shift();
  }
  render();
};

/**
 * @param {Control} control
 * @param {HTMLElement} box
 * @returns {(now: Control) => void}
 */
const buildChoices = (control, box) => {
  const boxes = control.choices.map(choice => make('input', { type: 'checkbox', value: choice }));
  /** @type {string[]} */
  let chosen = [];
  for (const one of boxes) {
    one.addEventListener('change', () => {
      // The file's order stays. An empty value would put the control back.
      chosen = one.checked ? [...chosen, one.value] : chosen.filter(name => name !== one.value);
      send({ action: 'set', name: control.id, value: chosen.join(', ') || '[]' });
    });
  }
  box.append(make('fieldset', { 'aria-describedby': `${control.id}-error` }, make('legend', {}, control.label),
    ...boxes.map(one => make('label', {}, one, one.value))));
  return now => {
    chosen = now.value.split(', ').filter(name => now.choices.includes(name));
    for (const one of boxes) one.checked = chosen.includes(one.value);
  };
};

/**
 * @param {Control} control
 * @param {HTMLElement} box
 * @returns {(now: Control) => void}
 */
const buildSwitch = (control, box) => {
  const id = `${control.id}-field`;
  const one = make('input', { type: 'checkbox', id, 'aria-describedby': `${control.id}-error` });
  one.addEventListener('change', () => send({ action: 'set', name: control.id, value: String(one.checked) }));
  box.append(make('label', { for: id, class: 'switch' }, one, control.label));
  return now => { one.checked = now.value === 'true'; };
};

/**
 * @param {Control} control
 * @param {HTMLElement} box
 * @returns {(now: Control) => void}
 */
const buildField = (control, box) => {
  const described = { 'aria-describedby': `${control.id}-error ${control.id}-hint` };
  const field = make('input', {
    type: 'text', id: `${control.id}-field`, maxlength: '200', autocomplete: 'off', spellcheck: 'false', ...described,
  });
  const slider = make('input',
    { type: 'range', id: `${control.id}-slider`, min: '0', 'aria-label': control.label, ...described });
  const was = make('span', { class: 'was' });
  let { stops } = control, isTyping = false;
  field.addEventListener('input', () => { isTyping = true; });
  field.addEventListener('blur', () => { isTyping = false; });
  field.addEventListener('change', () => {
    isTyping = false;
    send({ action: 'set', name: control.id, value: field.value });
  });
  slider.addEventListener('input', () => {
    field.value = stops[slider.valueAsNumber];
    slider.setAttribute('aria-valuetext', field.value);
    send({ action: 'set', name: control.id, value: field.value });
  });
  box.classList.toggle('plain', stops.length === 0);
  box.append(make('div', { class: 'row' }, make('label', { for: field.id }, control.label), was, field));
  if (stops.length > 0) box.append(slider);
  return now => {
    stops = now.stops;
    if (!isTyping) field.value = now.value;
    slider.max = String(stops.length - 1);
    slider.value = String(now.position);
    slider.setAttribute('aria-valuetext', now.value);
    field.disabled = slider.disabled = now.isDisabled;
    field.setAttribute('aria-invalid', String(now.error !== null));
    field.title = `Starts at ${now.start}`;
    write(was, now.value !== now.start && now.label.length < 4 ? `was ${now.start}` : '');
  };
};

/** @param {Control} control */
const buildControl = control => {
  const box = make('div', { class: 'control' });
  const update = (control.isSwitch ? buildSwitch : control.choices.length > 0 ? buildChoices : buildField)(
    control, box);
  const error = make('p', { class: 'error', id: `${control.id}-error`, role: 'alert' });
  const hint = make('p', { class: 'hint', id: `${control.id}-hint` });
  box.append(error, hint);
  updaters.set(control.id, now => {
    update(now);
    box.classList.toggle('changed', now.value !== now.start);
    write(error, now.error ?? '');
    write(hint, now.hint ?? '');
  });
  return box;
};

/**
 * Rebuilds a list only if its texts changed, so that the focus stays.
 * @param {HTMLElement} list
 * @param {string[]} texts
 * @param {(text: string) => HTMLElement} itemOf
 */
const showList = (list, texts, itemOf) => {
  const key = JSON.stringify(texts);
  if (list.dataset.key === key) return;
  list.dataset.key = key;
  list.replaceChildren(...texts.map(itemOf));
};

/** @param {string} id @param {string[]} options @param {string} chosen */
const showSelect = (id, options, chosen) => {
  const select = /** @type {HTMLSelectElement} */ (byId(id));
  showList(select, options, option => make('option', { value: option }, option));
  select.value = chosen;
  byId(`${id}-row`).hidden = options.length < 2;
};

/** @param {string} name */
const buildPin = name => {
  const remove = make('button', { type: 'button', 'aria-label': `Unpin ${name}` }, 'Unpin');
  remove.addEventListener('click', () => {
    send({ action: 'unpin', name });
    byId('pin').focus();
  });
  return make('li', {}, name, remove);
};

/** @param {Panel} panel */
const triedText = panel => {
  const tried = `${count(panel.tried, panel.isStudy && !panel.addsSets ? 'variant' : 'candidate')} tried.`;
  if (panel.freshSeeds) return `${tried} These seeds were used for none of them.`;
  return panel.tried > 1 ? `${tried} The best of many can be luck: confirm it.` : tried;
};

/** @param {Panel} panel @param {State} now */
const showPanel = (panel, now) => {
  const wanted = JSON.stringify([panel.scenario, panel.isStudy]);
  if (wanted !== layout) byId('controls').replaceChildren(...panel.controls.map(buildControl));
  layout = wanted;
  for (const control of panel.controls) updaters.get(control.id)?.(control);
  write(byId('heading'), panel.addsSets ? 'Candidate' : panel.isStudy ? 'Upgrade study' : 'Parameters');
  document.body.classList.toggle('study', panel.isStudy);
  showSelect('scenario', panel.scenarios, panel.scenario);
  showSelect('from', panel.sets, panel.from);
  showList(byId('pins'), panel.pins, buildPin);
  const needs = panel.needs.length > 0 ? [`The download needs these files: ${panel.needs.join(', ')}.`] : [];
  showList(byId('notes'), [...now.elsewhere ? [now.elsewhere] : [], ...panel.notes, ...needs],
    note => make('li', {}, note));
  byId('pin').hidden = !panel.addsSets;
  byId('flags').hidden = panel.isStudy;
  const enabled =
    { pin: panel.canPin, flags: now.isValid, download: now.isValid, confirm: now.isValid, reset: panel.canReset };
  // Not `disabled`, which would drop the keyboard focus.
  for (const [id, isOn] of Object.entries(enabled)) byId(id).setAttribute('aria-disabled', String(!isOn));
  write(byId('tried'), triedText(panel));
  byId('panel').hidden = false;
};

/** @param {State} now @returns {[kind: string, text: string]} */
const statusOf = now => {
  const outdated = now.screen > 0 ? ' The results below are outdated.' : '';
  if (!isConnected) return ['failed', 'flowsim watch has stopped. This is its last result.'];
  if (isSettled() && (!now.isValid || now.error))
    return ['failed', (now.error ? 'Stopped by an error.' : 'A value is invalid.') + (now.isCurrent ? '' : outdated)];
  const halts = isSettled() && now.laterHalts > 0 ? ` ${count(now.laterHalts, 'more run')} halted or failed.` : '';
  // A study counts halts, so one is no failure.
  const pending = halts && !now.panel?.isStudy ? 'failed' : 'interim';
  if (!isSettled() || !now.isCurrent) return [pending, `Simulating…${outdated}${halts}`];
  const fresh = now.panel?.freshSeeds
    ? ` (confirmation ${now.panel.confirmations}, on fresh seeds ${now.panel.freshSeeds})` : '';
  const seeds = `${now.seeds} of ${count(now.ofSeeds, 'seed')}${fresh}`;
  return now.seeds < now.ofSeeds ? [pending, `Interim: ${seeds}.${halts}`] : ['final', seeds];
};

const showStatus = () => {
  if (state === null) return;
  const [kind, text] = statusOf(state), isCurrent = isSettled() && state.isCurrent;
  byId('bar').className = kind;
  write(byId('status'), text);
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
  if (state.panel) showPanel(state.panel, state);
};

/** @param {string} data */
const draw = async data => {
  const frame = /** @type {HTMLIFrameElement} */ (byId('results'));
  const report = () => /** @type {ReportWindow | null} */ (frame.contentWindow)?.FlowSim;
  while (!report() || frame.contentDocument?.readyState !== 'complete') await pause(20);
  await report()?.show(JSON.parse(data));
};

/** The server answers as soon as it has news. A result is drawn before the status calls it current. */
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
const onClick = (id, act) => byId(id).addEventListener('click', async () => {
  while (isConnected && !isSettled()) await pause(15);
  if (state?.panel && byId(id).getAttribute('aria-disabled') !== 'true') act(state.panel);
  else if (id !== 'reset') write(byId('said'), state?.isValid ? 'Change a parameter first.' : 'Fix the error first.');
});

onClick('pin', () => send({ action: 'pin' }));
onClick('reset', () => send({ action: 'reset' }));
onClick('confirm', () => send({ action: 'confirm' }));
onClick('download', panel => {
  make('a', { href: 'live/scenario', download: panel.fileName }).click();
  write(byId('said'), `To reproduce: ${panel.command}`);
});
onClick('flags', async panel => {
  const isCopied = await navigator.clipboard.writeText(panel.flags).then(() => true, () => false);
  write(byId('dialog-title'), isCopied ? 'Flags copied to the clipboard' : 'Copy these flags');
  write(byId('dialog-text'), panel.flags.replaceAll(' --', ' \\\n--'));
  /** @type {HTMLDialogElement} */ (byId('dialog')).showModal();
  if (!isCopied) getSelection()?.selectAllChildren(byId('dialog-text'));
});
for (const [id, action] of [['scenario', 'select'], ['from', 'start-at']]) {
  const select = /** @type {HTMLSelectElement} */ (byId(id));
  select.addEventListener('change', () => send({ action, name: select.value }));
}
follow();
