// Finds a page's figures in a command's output, whatever its rows, columns and words.

/** A number as a page shows it, and before it was rounded.
 * @typedef {{ text: string, exact: number }} Shown */

/** Signs are left out, as a sentence says "lowers by" instead.
 * @param {string} text */
const numbersIn = text => [...text.replace(/,(?=\d{3})/g, '').match(/\d+(\.\d+)?/g) ?? []];

/** @param {string} number */
const decimalsOf = number => number.split('.')[1]?.length ?? 0;

/** The command may print more decimals than the page.
 * @param {string | undefined} printed
 * @param {Shown} shown */
function agrees(printed, { text, exact }) {
  if (printed === undefined) return false;
  const [rounded] = numbersIn(text), decimals = decimalsOf(printed);
  if (Number(printed) === Number(rounded)) return true;
  return decimals > decimalsOf(rounded) && printed === Math.abs(exact).toFixed(decimals);
}

/** Whether the paragraphs and tables that name a set have a value, and the ends of its interval one after the other.
 * The interval may be in another column or table than the value.
 * @param {string} output
 * @param {string} set Empty for any.
 * @param {Shown[]} numbers A value, and optionally its interval. */
export function isPrinted(output, set, [value, ...interval]) {
  const printed = output.split('\n\n').filter(part => part.includes(set)).flatMap(numbersIn);
  /** @param {Shown[]} wanted */
  const has = wanted => printed.some((_, start) => wanted.every((one, i) => agrees(printed[start + i], one)));
  return has([value]) && has(interval);
}
