'use strict';
// HTML helpers and the controls shared by `flowsim watch` and sweep reports. No dependencies.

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
 * @property {boolean} [isMenu] A menu of the stops instead of a field.
 * @property {boolean} [isHeld] Whether it has an effect even at its value in the file.
 * @property {boolean} isDisabled
 * @property {string | null} hint
 * @property {string | null} error
 */

/**
 * @typedef {Record<string, string | number | boolean>} Attributes
 * @typedef {Node | string} Content
 */

/**
 * @template {Element} T
 * @param {T} made
 * @param {Attributes} attributes
 * @param {Content[]} inside
 */
const fill = (made, attributes, inside) => {
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  made.append(...inside);
  return made;
};

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} name
 * @param {Attributes} attributes
 * @param {Content[]} inside
 */
const element = (name, attributes = {}, ...inside) => fill(document.createElement(name), attributes, inside);

/** Sets text only if changed, so screen readers do not repeat it. @param {Element} target @param {string} text */
const write = (target, text) => {
  if (target.textContent !== text) target.textContent = text;
};

/**
 * @param {Control} control
 * @param {HTMLElement} box
 * @param {(value: string) => void} set
 * @returns {(now: Control) => void}
 */
const buildChoices = (control, box, set) => {
  const boxes = control.choices.map(choice => element('input', { type: 'checkbox', value: choice }));
  /** @type {string[]} */
  let chosen = [];
  for (const one of boxes) {
    one.addEventListener('change', () => {
      // Keep the file's order. Send '[]' for none, as an empty value would reset the control.
      chosen = one.checked ? [...chosen, one.value] : chosen.filter(name => name !== one.value);
      set(chosen.join(', ') || '[]');
    });
  }
  box.append(element('fieldset', { 'aria-describedby': `${control.id}-error` }, element('legend', {}, control.label),
    ...boxes.map(one => element('label', {}, one, one.value))));
  return now => {
    chosen = now.value.split(', ').filter(name => now.choices.includes(name));
    for (const one of boxes) one.checked = chosen.includes(one.value);
  };
};

/**
 * @param {Control} control
 * @param {HTMLElement} box
 * @param {(value: string) => void} set
 * @returns {(now: Control) => void}
 */
const buildSwitch = (control, box, set) => {
  const id = `${control.id}-field`;
  const one = element('input', { type: 'checkbox', id, 'aria-describedby': `${control.id}-error` });
  one.addEventListener('change', () => set(String(one.checked)));
  box.append(element('label', { for: id, class: 'switch' }, one, control.label));
  return now => { one.checked = now.value === 'true'; };
};

/**
 * @param {Control} control
 * @param {HTMLElement} box
 * @param {(value: string) => void} set
 * @returns {(now: Control) => void}
 */
const buildMenu = (control, box, set) => {
  const menu = element('select', { id: `${control.id}-field`, 'aria-describedby': `${control.id}-error` });
  menu.addEventListener('change', () => set(menu.value));
  box.classList.add('plain');
  box.append(element('div', { class: 'row' }, element('label', { for: menu.id }, control.label), menu));
  return now => {
    const words = [...new Set([...now.stops, now.value])];
    if (menu.textContent !== words.join('')) menu.replaceChildren(...words.map(word => element('option', {}, word)));
    menu.value = now.value;
    menu.disabled = now.isDisabled;
  };
};

/**
 * @param {Control} control
 * @param {HTMLElement} box
 * @param {(value: string) => void} set
 * @returns {(now: Control) => void}
 */
const buildField = (control, box, set) => {
  const described = { 'aria-describedby': `${control.id}-error ${control.id}-hint` };
  const field = element('input', {
    type: 'text', id: `${control.id}-field`, maxlength: '200', autocomplete: 'off', spellcheck: 'false', ...described,
  });
  const slider = element('input',
    { type: 'range', id: `${control.id}-slider`, min: '0', 'aria-label': control.label, ...described });
  const was = element('span', { class: 'was' });
  let { stops } = control, isTyping = false;
  field.addEventListener('input', () => { isTyping = true; });
  field.addEventListener('blur', () => { isTyping = false; });
  field.addEventListener('change', () => {
    isTyping = false;
    set(field.value);
  });
  slider.addEventListener('input', () => {
    field.value = stops[slider.valueAsNumber];
    slider.setAttribute('aria-valuetext', field.value);
    set(field.value);
  });
  box.classList.toggle('plain', stops.length === 0);
  box.append(element('div', { class: 'row' }, element('label', { for: field.id }, control.label), was, field));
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

/**
 * Builds a control; returns it with its update function.
 * @param {Control} control
 * @param {(value: string) => void} set Gets each value that the user enters.
 */
const buildControl = (control, set) => {
  const box = element('div', { class: 'control' });
  const buildValue = control.isMenu ? buildMenu : buildField;
  const show = (control.isSwitch ? buildSwitch : control.choices.length > 0 ? buildChoices : buildValue)(
    control, box, set);
  const error = element('p', { class: 'error', id: `${control.id}-error`, role: 'alert' });
  const hint = element('p', { class: 'hint', id: `${control.id}-hint` });
  box.append(error, hint);
  /** @param {Control} now */
  const update = now => {
    show(now);
    box.classList.toggle('changed', now.value !== now.start || now.isHeld === true);
    write(error, now.error ?? '');
    write(hint, now.hint ?? '');
  };
  return { box, update };
};
