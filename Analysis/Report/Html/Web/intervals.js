// Estimates with their confidence intervals, a row each.

/**
 * @typedef {{ colour: number, value: number, story: string, low: number | null, high: number | null,
 *   isCensored: boolean, isHalted?: boolean, isOffAxis?: boolean, harm?: string, runs: number[], set: string | null,
 *   condition?: string | null }} Mark
 * @typedef {{ label: string, text: string, badge: string, tone: number, problem?: string, marks: Mark[] }} ChartRow
 * @typedef {{ label: string, low: number | null, high: number | null }} Band
 * @typedef {{ title: string, axis: string, rows: ChartRow[], isDifference: boolean, band: Band | null,
 *   extent: number[], isLog?: boolean }} Facet
 * @typedef {{ title: string, facets: Facet[] }} Intervals
 */

/** The keys of some facets' shaded ranges. @type {(facets: Facet[]) => Key[]} */
const bandKeys = facets => [...new Map(facets.flatMap(one => one.band ? [[one.band.label, one.isDifference]] : []))]
  .map(([text, isMargin]) => ({ text, symbol: (x, y) =>
    shape('rect', { x: x - 8, y: y - 7, width: 16, height: 14, class: isMargin ? 'zone' : 'zone allowed' }) }));

/** @type {Key['symbol']} */
const haltCross = (x, y) => shape('path', { class: 'wrong', d: `M${x - 7} ${y - 7}l14 14m0 -14l-14 14` });

/** @type {Key['symbol']} */
const harmRing = (cx, cy) => shape('circle', { cx, cy, r: 9, class: 'harmed' });

/** The keys of hollow, crossed and ringed marks, if there are any. @type {(marks: Mark[]) => Key[]} */
const markKeys = marks => /** @type {[boolean, string, Key['symbol']][]} */ ([
  [marks.some(mark => mark.isCensored), 'only a bound', (x, y) => marker(1, x, y, true)],
  [marks.some(mark => mark.isHalted),
    marks.some(mark => mark.isOffAxis) ? 'runs halted (at the edge: no value)' : 'runs halted', haltCross],
  [marks.some(mark => mark.harm), [...new Set(marks.map(mark => mark.harm))].filter(Boolean).join(', or '), harmRing],
]).filter(([isUsed]) => isUsed).map(([, text, symbol]) => ({ text, symbol }));

/** @type {(facet: Facet) => typeof logScaleOf} */
const scaleKindOf = facet => facet.isLog ? logScaleOf : scaleOf;

/** A mark's place on a scale, which stops at its edge. @type {(mark: Mark, scale: Scale) => number} */
const placeOf = (mark, scale) => scale.at(mark.isOffAxis ? Infinity : mark.value);

/**
 * A mark's symbol, crossed out if its runs halted, and ringed if they had another harm.
 * @type {(mark: Mark, x: number, y: number, r?: number) => SVGElement[]}
 */
const symbolOf = (mark, x, y, r = 5) => [marker(mark.colour, x, y, mark.isCensored, r),
  ...mark.isHalted ? [haltCross(x, y)] : [], ...mark.harm ? [harmRing(x, y)] : []];

/** Shows a mark's story, and the command that repeats its runs. @type {(scenario: Scenario, mark: Mark) => void} */
const tellMark = ({ name, repeat }, { story, set, condition }) =>
  tell(story, set === null ? '' : commandOf({ name: condition ? `${name}@${condition}` : name, repeat }, set));

/** @type {(notes: string[]) => HTMLElement[]} */
const chartNotes = notes => notes.map(text => element('p', { class: 'note' }, text));

/**
 * @param {Intervals} panel
 * @param {Scenario} scenario
 */
kinds.intervals = (panel, scenario) => {
  const { facets } = panel, rows = facets.flatMap(facet => facet.rows), marks = rows.flatMap(row => row.marks);
  const titleHeight = 20, gap = 10;

  /** @type {Key[]} */
  const keys = [...bandKeys(facets), ...markKeys(marks), ...marks.some(mark => mark.runs.length > 0)
    ? [/** @type {Key} */ ({ text: 'one run', symbol: (cx, cy) => shape('circle', { cx, cy, r: 3, class: 'run' }) })]
    : []];

  /** The groups of one metric share their axis, which only the last of them has. @param {number} i */
  const hasAxis = i => facets[i + 1]?.axis !== facets[i].axis;

  /** @type {(mark: Mark, x: Scale, y: number, tall: number) => SVGElement[]} */
  const shapesOf = (mark, x, y, tall) => {
    const hasInterval = mark.low !== null || mark.high !== null;
    const [low, high] = [x.at(mark.low ?? -Infinity), x.at(mark.high ?? Infinity)];
    // Jitter runs vertically, so that equal values stay distinguishable.
    const spread = Math.min(tall - 8, 26);
    return [...mark.runs.map((run, i) =>
      shape('circle', { cx: x.at(run), cy: y + spread * ((i * 0.618) % 1 - 0.5), r: 2.6, class: 'run' })),
    ...(hasInterval ? [shape('path', { d: `M${low} ${y}H${high}`, class: 'whisker' })] : []),
    ...symbolOf(mark, placeOf(mark, x), y)];
  };

  /** @param {ChartRow} row */
  const textWidth = row => widthOf(row.text, 14, true) + 18 + (row.badge ? widthOf(` · ${row.badge}`, 13, true) : 0);

  /** The lines of a row's label. @type {(row: ChartRow, width: number, isAbove: boolean) => string[]} */
  const labelOf = (row, width, isAbove) =>
    linesOf(described(scenario, row.label, width * 0.25), isAbove ? width - textWidth(row) : Infinity);

  /** The height of a row's texts, if they go above its mark. @type {(row: ChartRow, width: number) => number} */
  const headOf = (row, width) => textLine * labelOf(row, width, true).length;

  /**
   * @param {Facet} facet
   * @param {{ top: number, each: number, labels: number, texts: number, width: number, isAbove: boolean,
   *   isLast: boolean }} box `each` is the height of a mark's row.
   */
  const drawFacet = (facet, { top, each, labels, texts, width, isAbove, isLast }) => {
    const x = scaleKindOf(facet)(facets.filter(one => one.axis === facet.axis).flatMap(one => one.extent),
      (isAbove ? 4 : labels) + 7, width - (isAbove ? 8 : texts) - 6);
    const first = top + (facet.title ? titleHeight : 0), group = shape('g');
    let bottom = first;
    for (const row of facet.rows) {
      const label = labelOf(row, width, isAbove), head = isAbove ? headOf(row, width) : 0;
      const line = isAbove ? bottom + 14 : bottom + each / 2 + 5, y = bottom + head;
      group.append(
        textBlock({ x: isAbove ? 10 : labels - 10, y: line, 'text-anchor': isAbove ? 'start' : 'end',
          class: 'label halo' }, label),
        shape('text', { y: line, x: isAbove ? width : x.to + 14, 'text-anchor': isAbove ? 'end' : 'start',
          class: 'halo' }, shape('tspan', { class: 'strong' }, row.text),
          ...row.badge ? [' · ', shape('tspan', { class: toneOf(row.tone) }, row.badge)] : []),
        ...row.marks.map(mark => pressable(colourClass(mark.colour), mark.story, () => tellMark(scenario, mark),
          shape('rect', { x: x.from, y, width: width - x.from, height: each, class: 'field' }),
          ...shapesOf(mark, x, y + each / 2, each))));
      bottom = y + each;
    }
    const axis = xAxis(x, first, bottom, facet.axis, width);
    if (!isLast) for (const text of axis.querySelectorAll('text')) text.remove();
    const [from, to] = [x.at(facet.band?.low ?? -Infinity), x.at(facet.band?.high ?? Infinity)];
    group.prepend(axis,
      ...facet.title ? [fitted({ x: 0, y: top + 14, class: 'strong' }, facet.title, width, 14, true)] : [],
      ...facet.band ? [shape('rect', { x: from, y: first, width: Math.max(1, to - from), height: bottom - first,
        class: facet.isDifference ? 'zone' : 'zone allowed' })] : [],
      ...facet.isDifference ? [shape('path', { class: 'zero', d: `M${x.at(0)} ${first}V${bottom}` })] : []);
    return { group, bottom: bottom + (isLast ? axisHeight + gap : 2) };
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height } = roomIn(host), legend = legendOf(keys, width);
    const labels = 12 + Math.max(0, ...rows.map(row => widthOf(labelOf(row, width, false)[0])));
    const texts = Math.max(14, ...rows.map(textWidth)), isAbove = width - labels - texts < 120;
    const fixed = legend.height - gap + rows.reduce((sum, row) => sum + (isAbove ? headOf(row, width) : 0), 0)
      + facets.reduce((sum, one, i) => sum + (hasAxis(i) ? axisHeight + gap : 2) + (one.title ? titleHeight : 0), 0);
    const each = Math.max(isAbove ? 19 : 20, Math.min(isAbove ? 40 : 56, (height - fixed) / rows.length));
    const chart = chartOf(width, Math.floor(fixed + each * rows.length), panel.title);
    chart.append(legend.group);
    let top = legend.height;
    for (const [i, facet] of facets.entries()) {
      const drawn = drawFacet(facet, { top, each, labels, texts, width, isAbove, isLast: hasAxis(i) });
      chart.append(drawn.group);
      top = drawn.bottom;
    }
    host.append(chart);
  };

  const hint = marks.some(mark => mark.set !== null) ? 'Click a mark for the command that repeats it.' : '';
  return [{ title: panel.title, hint, draw }];
};
