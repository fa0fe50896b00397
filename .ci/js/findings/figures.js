// Formats measured values, and records which studies and values a part of a page uses.

/** @import { Shown } from './printed.js' */
/** @import { Study } from './study.js' */
/** A value that a study measured.
 * @typedef {object} Figure
 * @property {Study} study
 * @property {string} set
 * @property {number} value
 * @property {number} [low]
 * @property {number} [high]
 * @property {number} [total] For a count, what it is out of.
 * @property {string} [bound] The words that precede a censored value.
 * @property {boolean} [isImplied] Whether reports state it by leaving it out, as they do with an absent symptom. */
/** @typedef {{ studies: Set<Study>, shown: { figure: Figure, numbers: Shown[] }[] }} Uses */

/** @type {Uses[]} */
const recordings = [];

/** @template T
 * @param {Uses} uses Receives what the work uses, also if it fails.
 * @param {() => T} work */
export function recording(uses, work) {
  recordings.push(uses);
  try {
    return work();
  } finally {
    recordings.pop();
  }
}

/** @param {Study} study */
export const noteUseOf = study => recordings.forEach(uses => uses.studies.add(study));

/** @param {Figure} figure
 * @param {Shown[]} numbers */
const noteShown = (figure, numbers) => recordings.forEach(uses => uses.shown.push({ figure, numbers }));

/** @param {Figure | number} amount */
const valueOf = amount => typeof amount === 'number' ? amount : amount.value;

/** Separates thousands, and keeps the decimals.
 * @param {string} number */
function grouped(number) {
  const minimumFractionDigits = number.match(/\.(\d+)$/)?.[1].length ?? 0;
  return Number(number).toLocaleString('en-US', { minimumFractionDigits });
}

/** @param {(value: number) => string} round */
function notation(round, scale = 1) {
  /** @param {number | undefined} value */
  function text(value) {
    if (value === undefined || !Number.isFinite(value)) throw new Error('a value or its interval was not measured');
    return grouped(round(value * scale)).replace(/^-(?=[0.]+$)/, '').replace('-', '−');
  }

  /** @param {number | undefined} value */
  const shown = value => ({ text: text(value), exact: Number(value) * scale });

  /** @param {Figure | number} amount A plain number is one that the page calculates. */
  function alone(amount) {
    if (typeof amount === 'number') return text(amount);
    noteShown(amount, [shown(amount.value)]);
    return (amount.bound ?? '') + text(amount.value);
  }

  /** @param {Figure} figure */
  function withInterval(figure, unit = '') {
    const numbers = [figure.value, figure.low, figure.high].map(shown);
    noteShown(figure, numbers);
    const [value, low, high] = numbers.map(number => number.text);
    return `${figure.bound ?? ''}${value}${unit} (${low}${low.startsWith('−') ? ' to ' : '–'}${high})`;
  }

  return Object.assign(alone, { withInterval });
}

/** @param {number} count */
export const decimals = (count, scale = 1) => notation(value => value.toFixed(count), scale);

/** @param {number} count */
export const significant = (count, scale = 1) => notation(value => value.toPrecision(count), scale);

export const whole = decimals(0), tenths = decimals(1), hundredths = decimals(2);
export const percent = decimals(0, 100), minutes = decimals(0, 1 / 60);

/** @param {Figure} count */
export const outOf = count => `${whole(count)} of ${whole(count.total ?? NaN)}`;

/** A count that the page adds up, and that no command prints.
 * @param {{ value: number, total: number }} count */
export const inTotal = count => `${whole(count.value)} of ${whole(count.total)}`;

/** @param {(Figure | number)[]} amounts */
export const sum = amounts => amounts.map(valueOf).reduce((total, value) => total + value, 0);

/** @param {(Figure | number)[]} amounts */
export const mean = amounts => sum(amounts) / amounts.length;

/** @param {(Figure | number)[]} amounts */
export const most = amounts => Math.max(...amounts.map(valueOf));

/** @param {(Figure | number)[]} amounts */
export const least = amounts => Math.min(...amounts.map(valueOf));

/** The one value that a sentence states of several cases.
 * @template T
 * @param {T[]} values */
export function common(values) {
  const distinct = [...new Set(values)];
  if (distinct.length !== 1) throw new Error(`one figure stands for cases that differ: ${distinct.join(', ')}`);
  return distinct[0];
}

/** The share by which a value fell.
 * @param {Figure} before
 * @param {Figure} after */
export const gain = (before, after) => 1 - after.value / before.value;

/** The upper end of the 95% Clopper-Pearson interval if no run had the event.
 * @param {number} runs */
export const unseenRisk = runs => 1 - 0.025 ** (1 / runs);
