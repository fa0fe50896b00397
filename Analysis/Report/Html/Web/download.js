// A card's chart as an SVG file that needs no style sheet, with its title and caption.

const shapeStyles = ['fill', 'fill-opacity', 'stroke', 'stroke-width', 'stroke-dasharray', 'stroke-linejoin',
  'stroke-linecap', 'opacity'];
const textStyles = ['font-size', 'font-weight', 'paint-order', 'text-anchor', 'dominant-baseline'];

/** A computed style in the notation of SVG 1.1, which office programs read. @param {string} value */
const portable = value => value.replace('rgba(0, 0, 0, 0)', 'none').replace(/color\(srgb (.+)\)/,
  (_, shares) => `rgb(${shares.split(' ').map((/** @type {string} */ share) => Math.round(255 * +share)).join(', ')})`);

/** The content of a drawing, with its styles as attributes. @param {Element} drawing */
const styledCopy = drawing => {
  const copy = /** @type {Element} */ (drawing.cloneNode(true)), copies = copy.querySelectorAll('*');
  drawing.querySelectorAll('*').forEach((original, i) => {
    const style = getComputedStyle(original);
    for (const name of [...shapeStyles, ...original instanceof SVGTextContentElement ? textStyles : []])
      copies[i].setAttribute(name, portable(style.getPropertyValue(name)));
    for (const name of ['class', 'style', 'tabindex', 'role']) copies[i].removeAttribute(name);
  });
  return copy.childNodes;
};

/** The text that an element shows. Of a menu, that is the chosen option. @param {Node} node @returns {string} */
const shownText = node => node instanceof HTMLSelectElement ? node.selectedOptions[0]?.text ?? ''
  : node instanceof Text ? node.data : [...node.childNodes].map(shownText).join('');

/**
 * Stacks the drawings of a plot between a heading and notes.
 * @param {HTMLElement} plot
 * @param {string} heading
 * @param {string[]} notes
 */
const standalone = (plot, heading, notes) => {
  const drawings = /** @type {SVGSVGElement[]} */ ([...plot.querySelectorAll('svg:not(svg *)')]), edge = 16;
  const { fontFamily, color } = getComputedStyle(document.documentElement);
  const room = Math.max(...drawings.map(drawing => drawing.width.baseVal.value));
  let top = 10;
  /** @type {(text: string, size: number, isBold: boolean) => SVGElement[]} */
  const paragraph = (text, size, isBold) => linesOf(text, room, size, isBold).map(line =>
    shape('text', { x: edge, y: top += size + 5, 'font-size': size, 'font-weight': isBold ? 700 : 400 }, line));
  const shapes = paragraph(heading, 15, true);
  top += 12;
  for (const drawing of drawings) {
    shapes.push(shape('g', { transform: `translate(${edge} ${top})` }, ...styledCopy(drawing)));
    top += drawing.height.baseVal.value;
  }
  shapes.push(...notes.flatMap(text => paragraph(text, 13, false)));
  const width = room + 2 * edge, height = Math.ceil(top + edge);
  return shape('svg', { width, height, viewBox: `0 0 ${width} ${height}`, 'font-family': fontFamily, fill: color },
    shape('title', {}, heading), shape('rect', { width, height, fill: '#fff' }), ...shapes);
};

/**
 * Downloads a plot, in the light theme. The file is named after its scenario, page and selections.
 * @param {HTMLElement} plot
 * @param {string} name Tells the charts of a page apart.
 * @param {Scenario[]} scenarios Those that it is about; several for a chart of a check.
 */
const download = (plot, name, scenarios) => {
  const card = /** @type {HTMLElement} */ (plot.parentElement), { classList } = document.documentElement;
  const title = card.querySelector('.panel-head h2')?.textContent ?? name;
  const subject = /** @type {SVGElement} */ (plot.querySelector('svg.chart')).dataset.subject ?? '';
  const menus = [...card.querySelectorAll(':is(.panel-head, .plot) select:not([hidden])')].map(shownText);
  const choices = [subject, ...menus.filter(text => !subject || !text.toLowerCase().startsWith(subject.toLowerCase()))];
  const heading = [title, choices.filter(text => !title.includes(text)).join(', ')].filter(Boolean).join(': ');
  const study = scenarios.length === 1 ? scenarios[0] : null;
  const notes = [
    ...[...plot.querySelectorAll('p')].map(shownText),
    ...setNotes(`${title}\n${labelsIn(plot)}`, scenarios).map(({ names, text }) => `${names}: ${text}`),
    ...study ? [study.question, study.parts.table?.caption ?? '', ...study.parts.errors] : [],
  ];
  classList.add('light');
  const file = new XMLSerializer().serializeToString(standalone(plot, heading, notes.filter(Boolean)));
  classList.remove('light');
  const href = URL.createObjectURL(new Blob([file], { type: 'image/svg+xml' }));
  const words = [study?.name ?? 'check', ...new Set([page.tab, name, ...choices])].join(' ').toLowerCase();
  element('a', { href, download: `${words.match(/[\p{L}\p{N}]+/gu)?.join('-').slice(0, 200)}.svg` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
};
