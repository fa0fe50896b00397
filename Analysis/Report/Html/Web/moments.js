// A run at one moment: the nodes' states and their shapes, the chain, and the chapter of the story.

/**
 * @typedef {[number, number, number]} NodeMoment Milliseconds, flags and image.
 * @typedef {{ at: number, time: string, text: string, isTrouble: boolean, nodes: number[] }} Chapter
 * @typedef {{ from: number, until: number | null, sides: number[], names: string[] }} Partition
 * @typedef {{ times: number[], values: number[] }} Steps
 * @typedef {{ headline: string, chapters: Chapter[], opens: number, omitted: number, resolution: number,
 *   series: Steps[], sums?: Steps[], partitions: Partition[],
 *   moments?: Record<string, { at: number, chapter: number, node: string | null }> }} Playback
 */

const roleNames = ['consensus', 'collection', 'execution', 'verification', 'access'];

/** The bits of `NodeFlags` in C#, lowest first. */
const flagNames = ['offline', 'catching up', 'diverged', 'not yet a member', 'no longer a member', 'paused'];

const divergedFlag = 4, outsideFlags = 8 | 16;

/** A node has the first look whose flags it has. Each has its own shape, in a cell of 20 by 20. */
const looks = [
  { flags: 5, name: 'diverged, offline', style: 'diverged down', d: 'M0-9L9 0 0 9-9 0z' },
  { flags: 4, name: 'diverged', style: 'diverged', d: 'M0-9L9 0 0 9-9 0z' },
  { flags: 8, name: 'not yet a member', style: 'outside', d: 'M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0' },
  { flags: 16, name: 'no longer a member', style: 'outside', d: 'M-6 0H6' },
  { flags: 1, name: 'offline', style: 'idle', d: 'M-6-6L6 6M-6 6L6-6' },
  { flags: 32, name: 'paused', style: 'idle', d: 'M-3.5-7V7M3.5-7V7' },
  { flags: 2, name: 'catching up', style: 'up', d: 'M7.6-7.6V7.6H-7.6z' },
  { flags: 0, name: 'online', style: 'up', d: 'M-7.6-7.6H7.6V7.6H-7.6z' },
];

/** @param {number} flags */
const lookOf = flags => looks.filter(look => (flags & look.flags) === look.flags)[0];

/**
 * A node's shape around the origin. Two images differ in lightness; more are also numbered.
 * @param {Run} run
 * @param {number} flags
 * @param {number} image
 * @param {string} label Written into an online node's cell.
 */
const glyphOf = (run, flags, image, label = '') => {
  const look = lookOf(flags), path = shape('path', { d: look.d, class: `glyph ${look.style}` });
  const isNumbered = run.images.length > 2 && look.flags === 0, text = isNumbered ? String(image + 1) : label;
  const isDark = look.flags === 4 || (look.flags === 0 && 2 * image > Math.max(1, run.images.length - 1));
  return [look.style === 'up' ? shaded(run, image, path) : path, ...(text && [0, 4, 5].includes(look.flags)
    ? [shape('text', { class: `in-cell ${isDark ? 'on-dark' : ''} ${isNumbered ? 'version' : ''}` }, text)] : [])];
};

/**
 * The index of the last item at or before a time; -1 for none.
 * @param {number} count
 * @param {(index: number) => number} timeOf In milliseconds, ascending.
 * @param {number} at In seconds.
 */
const lastUpTo = (count, timeOf, at) => {
  let low = 0, high = count;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (timeOf(middle) <= Math.round(1000 * at)) low = middle + 1;
    else high = middle;
  }
  return low - 1;
};

/**
 * @param {NodeHistory} node
 * @param {number} at
 */
const stateAt = ({ states = [] }, at) => states[lastUpTo(states.length, i => states[i][0], at)];

/**
 * @param {Run} run
 * @param {NodeMoment} state
 */
const stateText = (run, [, flags, image]) => [...(flags & 1 ? [] : [imageText(run, image)]),
  ...flagNames.filter((_, bit) => flags & (1 << bit))].join(', ');

/**
 * @param {Run} run
 * @param {number} image
 */
const imageText = (run, image) => run.images.length === 0 ? 'online' : `image ${run.images[image]}`;

/**
 * The newest view, its leader's index, and the heights from proposed to sealed.
 * @param {Playback} played
 * @param {number} at
 */
const chainAt = (played, at) => {
  /** @param {number[]} differences */
  const summed = (differences, sum = 0) => differences.map(one => sum += one);
  played.sums ??= played.series.map(({ times, values }) => ({ times: summed(times), values: summed(values) }));
  const [view, leader, ...heights] =
    played.sums.map(({ times, values }) => values[lastUpTo(times.length, i => times[i], at)] ?? 0);
  return { view, leader, heights };
};

/**
 * The index of the chapter that was shown last. Among simultaneous ones it is the preferred one, or else the last.
 * @param {Playback} played
 * @param {number} at
 */
const chapterAt = ({ chapters, opens }, at, preferred = opens) => {
  const latest = Math.max(...chapters.map(one => one.at <= at ? one.at : 0));
  return chapters[preferred]?.at === latest ? preferred : chapters.findLastIndex(one => one.at === latest);
};

/**
 * A moment in real time, as the story gives it.
 * @param {Run} run
 * @param {number} at
 */
const clockText = (run, at) => {
  const knots = run.clock ?? [{ simulated: 0, real: 0 }, { simulated: 1, real: run.factor ?? 1 }];
  const next = Math.min(knots.filter(one => one.simulated <= at).length, knots.length - 1);
  const from = knots[next - 1], to = knots[next];
  const real = Math.round(from.real + (to.real - from.real) * (at - from.simulated) / (to.simulated - from.simulated));
  return real < 7200 && to.real === to.simulated && !run.clock ? `${real.toLocaleString('en')} s`
    : `${Math.floor(real / 3600)}:${new Date(1000 * real).toISOString().slice(14, 19)} h`;
};
