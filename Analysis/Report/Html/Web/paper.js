// Print. A browser counts the sheets before it tells scripts that the medium is print, so a page that is redrawn only
// then gets blank sheets or loses its end. The page therefore takes the size and the styles of paper beforehand.

/** The printable area of the `@page` in page.css, and the room of a chart below a title, in pixels. */
const sheet = { width: 1062, height: 733, chart: 560 };

const isOnPaper = () => document.documentElement.classList.contains('paper');

/** The height of a screen or a sheet. */
const viewHeight = () => isOnPaper() ? sheet.height : innerHeight;

/**
 * Cuts a chart that is far higher than a sheet into pieces, between its texts. A slightly higher one shrinks instead.
 * @param {SVGSVGElement} chart
 */
const paginate = chart => {
  const { width, height } = chart.viewBox.baseVal, origin = chart.getBoundingClientRect().top;
  // A chart that begins high on the first sheet stays there, with room for its card's edge and a note.
  const rest = sheet.height - (origin + scrollY) - 40;
  let room = rest > sheet.chart / 2 ? Math.min(rest, sheet.chart) : sheet.chart;
  if (height < 1.4 * room) return fill(chart, { height: Math.min(height, room) }, []);
  const texts = [...chart.querySelectorAll('text')].map(text => text.getBoundingClientRect());
  const isFree = (/** @type {number} */ y) => texts.every(({ top, bottom }) => origin + y < top || origin + y > bottom);
  for (let top = 0, piece = 0; top < height; top += piece, room = sheet.chart) {
    piece = Math.min(room, height - top);
    while (top + piece < height && piece > room / 2 && !isFree(top + piece)) piece--;
    const copy = /** @type {Element} */ (chart.cloneNode(true));
    chart.before(fill(copy, { height: piece, viewBox: `0 ${top} ${width} ${piece}` }, []));
  }
  return chart.remove();
};

/** @param {boolean} isPaper */
const usePaper = isPaper => {
  document.documentElement.classList.toggle('paper', isPaper);
  document.body.style.width = isPaper && !frameElement ? `${sheet.width}px` : '';
  redraw();
  if (isPaper) /** @type {NodeListOf<SVGSVGElement>} */ (document.querySelectorAll('svg.chart')).forEach(paginate);
};

// A frame's size on paper is up to the page around it, and is known only in print.
if (frameElement) matchMedia('print').addEventListener('change', ({ matches }) => usePaper(matches));
else {
  let place = 0;
  addEventListener('beforeprint', () => {
    place = scrollY;
    usePaper(true);
  });
  addEventListener('afterprint', () => {
    usePaper(false);
    scrollTo(0, place);
  });
}
