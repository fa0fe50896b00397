'use strict';
// The frame: question, answer, tabs, and the command that repeats what was clicked. Each kind of picture is a script of
// its own, which puts a function under its name into `kinds`. It gets a panel and its scenario, and returns tabs: each a
// title, a hint, and a function that draws into an element. Text of scenarios goes through `textContent` only.
const kinds = {};
const mostLanes = 4;
const mostSentences = 3;
const byId = id => document.getElementById(id);

const fill = (made, attributes, inside) => {
  for (const key in attributes) made.setAttribute(key, attributes[key]);
  made.append(...inside);
  return made;
};
const element = (name, attributes = {}, ...inside) => fill(document.createElement(name), attributes, inside);
const shape = (name, attributes = {}, ...inside) =>
  fill(document.createElementNS('http://www.w3.org/2000/svg', name), attributes, inside);

const button = (act, attributes, ...inside) => {
  const made = element('button', { type: 'button', ...attributes }, ...inside);
  made.addEventListener('click', act);
  return made;
};

/** Lets a shape be pressed like a button. */
const onPress = (made, act) => {
  made.addEventListener('click', act);
  made.addEventListener('keydown', event => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    act();
  });
};

const number = value => {
  const size = Math.abs(value);
  return value.toFixed(size < 10 ? 2 : size < 100 ? 1 : 0).replace('-', '−');
};

/** Round places for ticks between two values. */
const ticks = (low, high, about) => {
  const step = (high - low) / about, power = 10 ** Math.floor(Math.log10(step));
  const round = [1, 2, 5, 10].find(one => one * power >= step) * power, all = [];
  for (let at = Math.ceil(low / round); at * round <= high; at++) all.push(+(at * round).toPrecision(12));
  return all;
};

/** Says what was clicked, and with which command to repeat it. */
const tell = (story, command) => {
  byId('story').textContent = story;
  byId('command').textContent = command;
  byId('copy').hidden = command === '';
  byId('program').hidden = command !== '';
};

/** A word as a shell takes it. */
const quoted = word => /^[\w./,+=:@-]+$/.test(word) ? word : "'" + word.replaceAll("'", "'\\''") + "'";

/** The command that repeats the runs of a set, explains a view of one, or looks through a node. */
const commandOf = (scenario, set, verb = 'run', seed = null, view = null, node = null) => ['flowsim', verb, scenario.repeat.file,
  ...(view === null ? [] : [view]), '--scenario', scenario.name, '--set', quoted(set),
  ...(seed === null ? [] : ['--seed', seed]), ...(node === null ? [] : ['--node', node])].join(' ') + scenario.repeat.options;

/** The class that gives a set its colour: the same in every picture. */
const colourOf = (scenario, set) => 'set-' + scenario.shown.indexOf(set);

const unpack = async block => {
  const bytes = Uint8Array.from(atob(block.textContent), letter => letter.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate'))).json();
};

let tabs = [], chosen = 0, beside = null;

/** Draws the chosen tab again, if there is any; who was in the picture stays there. */
const redraw = () => {
  if (tabs.length === 0) return;
  const picture = byId('picture'), held = picture.contains(document.activeElement) ? document.activeElement : null;
  const focusVisible = held?.matches(':focus-visible');
  byId('story').dataset.hint = tabs[chosen].hint;
  tabs[chosen].draw(picture);
  // Who has no mouse scrolls a long table once the focus is on it.
  picture.tabIndex = picture.querySelector('[tabindex], button') ? -1 : 0;
  if (held) picture.querySelector('[tabindex], button')?.focus({ preventScroll: true, focusVisible });
};

const choose = next => {
  chosen = next;
  tabs.forEach((tab, i) => fill(tab.button, { 'aria-selected': i === chosen, tabindex: i === chosen ? 0 : -1 }, []));
  byId('picture').setAttribute('aria-labelledby', tabs[chosen].button.id);
  byId('whole').hidden = true;
  redraw();
};

const showTabs = () => {
  tabs.forEach((tab, i) => {
    tab.button = button(() => choose(i), { role: 'tab', id: 'tab-' + i, 'aria-controls': 'picture' }, tab.title);
    tab.button.addEventListener('keydown', event => {
      const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
      if (!step) return;
      choose((i + step + tabs.length) % tabs.length);
      tabs[chosen].button.focus();
    });
  });
  byId('tabs').replaceChildren(...tabs.map(tab => tab.button));
  byId('bar').hidden = tabs.length < 2;
  byId('pictures').hidden = tabs.length === 0;
  if (tabs.length > 0) choose(0);
};

const show = async block => {
  const scenario = await unpack(block), [first, ...more] = scenario.answer.length > 0 ? scenario.answer : [scenario.question];
  scenario.shown = scenario.sets.slice(0, mostLanes);
  byId('question').textContent = scenario.question;
  byId('question').hidden = first === scenario.question;
  byId('failures').replaceChildren(...scenario.failures.map(line => element('li', {}, line)));
  byId('answer').textContent = first;
  byId('more-answers').replaceChildren(...more.slice(0, mostSentences - 1).map(sentence => element('li', {}, sentence)));
  byId('against').hidden = scenario.against === null;
  byId('against').lastElementChild.textContent = scenario.against;
  byId('beside').hidden = !scenario.beside;
  beside = scenario.beside && kinds[scenario.beside.kind](scenario.beside, scenario)[0];
  tell('', '');
  beside?.draw(byId('beside'));
  tabs = scenario.pictures.flatMap(panel => kinds[panel.kind](panel, scenario));
  showTabs();
  document.documentElement.dataset.ready = Math.round(performance.now());
};

addEventListener('DOMContentLoaded', () => {
  const blocks = [...document.querySelectorAll('script[data-scenario]')], choice = byId('choice');
  choice.append(...blocks.map(block => element('option', {}, block.dataset.scenario)));
  choice.hidden = blocks.length < 2;
  const placeOf = name => blocks.findIndex(block => block.dataset.scenario === name);
  choice.selectedIndex = Math.max(0, [location.hash.slice(1), byId('changes')?.dataset.opens].map(placeOf).find(at => at >= 0) ?? 0);
  choice.addEventListener('change', () => {
    history.replaceState(null, '', '#' + choice.value);
    show(blocks[choice.selectedIndex]);
  });
  byId('copy').addEventListener('click', () => {
    getSelection().selectAllChildren(byId('command'));
    navigator.clipboard?.writeText(byId('command').textContent);
  });
  addEventListener('resize', () => beside?.draw(byId('beside')));
  new ResizeObserver(redraw).observe(byId('picture'));
  show(blocks[choice.selectedIndex]);
});
