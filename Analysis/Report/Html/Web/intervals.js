// Estimates with their confidence intervals, a row each: dots for values and differences, bars for rates.

/**
 * @typedef {{ series: number, value: number, story: string, low: number | null, high: number | null,
 *   isCensored: boolean, runs: number[], set: string | null, scenario: string | null, opens: CaseFilter | null,
 *   symptoms?: string, sign?: string }} Mark
 * @typedef {{ label: string, text: string, badge: string, tone: number, problems?: string, isTotal: boolean,
 *   marks: Mark[] }} ChartRow
 * @typedef {{ label: string, low: number | null, high: number | null }} Band
 * @typedef {{ title: string, axis: string, rows: ChartRow[], isDifference: boolean, band: Band | null,
 *   spans?: number[], notes?: string[], isLog?: boolean }} Facet
 * @typedef {{ name: string, title: string, series: Series[], facets: Facet[], isRates: boolean,
 *   notes?: string[] }} Intervals
 */

/** All values that a facet's axis must reach. @param {Facet} facet */
const extentOf = ({ rows, band, isDifference, spans = [] }) => [
  ...rows.flatMap(row => row.marks).flatMap(mark => [mark.value, mark.low, mark.high, ...mark.runs]),
  band?.low, band?.high, isDifference ? 0 : null, ...spans,
].filter(end => typeof end === 'number');

/** The keys of some facets' shaded ranges. @type {(facets: Facet[]) => Key[]} */
const bandKeys = facets => [...new Map(facets.flatMap(one => one.band ? [[one.band.label, one.isDifference]] : []))]
  .map(([text, isMargin]) => ({ text, symbol: (x, y) =>
    shape('rect', { x: x - 8, y: y - 7, width: 16, height: 14, class: isMargin ? 'zone' : 'zone allowed' }) }));

/** The key of hollow marks, if there are any. @type {(marks: Mark[]) => Key[]} */
const censoredKeys = marks =>
  marks.some(mark => mark.isCensored) ? [{ text: 'censored', symbol: (x, y) => marker(1, x, y, true) }] : [];

/** @type {(notes: string[]) => HTMLElement[]} */
const chartNotes = notes => notes.map(text => element('p', { class: 'note' }, text));

/**
 * @param {Intervals} panel
 * @param {Scenario} scenario
 */
kinds.intervals = (panel, scenario) => {
  const rows = panel.facets.flatMap(facet => facet.rows), marks = rows.flatMap(row => row.marks);
  const mostMarks = Math.max(1, ...rows.map(row => row.marks.length)), titleHeight = 21, gap = 10;

  /** @param {Mark} mark */
  const press = mark => {
    if (mark.opens) return openCases(scenario, mark.opens);
    const of = { name: mark.scenario ?? scenario.name, repeat: scenario.repeat };
    return tell(mark.story, mark.set === null ? '' : commandOf(of, mark.set));
  };

  /** @param {number} width @returns {Key[]} */
  const keys = width => [
    ...(mostMarks === 1 ? [] : panel.series).map(series => seriesKey(scenario, series, width - 22)),
    ...bandKeys(panel.facets),
    ...(marks.some(mark => mark.runs.length > 0) ? [{ text: 'one run',
      symbol: (/** @type {number} */ cx, /** @type {number} */ cy) => shape('circle', { cx, cy, r: 3, class: 'run' }),
    }] : []),
    ...panel.isRates ? [] : censoredKeys(marks),
  ];

  /**
   * @param {Facet} facet
   * @param {number} from
   * @param {number} to
   */
  const scaleFor = (facet, from, to) => {
    // The conditions of one metric share their scale.
    const alike = facet.title ? panel.facets.filter(one => one.axis === facet.axis) : [facet];
    const values = alike.flatMap(extentOf);
    return panel.isRates ? scaleOf([0, 1, ...values], from, to, 0.03) : scaleOf(values, from + 6, to - 6);
  };

  /**
   * @param {Mark} mark
   * @param {Scale} x
   * @param {number} y
   * @param {number} tall
   * @returns {SVGElement[]}
   */
  const shapesOf = (mark, x, y, tall) => {
    const hasInterval = mark.low !== null || mark.high !== null;
    const [low, high] = [x.at(mark.low ?? -Infinity), x.at(mark.high ?? Infinity)];
    if (panel.isRates) {
      const height = Math.min(22, tall * 0.66);
      return [shape('rect', { x: x.from, y: y - height / 2, width: x.at(mark.value) - x.from, height, class: 'bar' }),
        ...(hasInterval ? [shape('path', { d: `M${low} ${y - 3}v6m0 -3H${high}m0 -3v6`, class: 'whisker thin' })]
          : [])];
    }
    // Jitter runs vertically, so that equal values stay distinguishable.
    const spread = Math.min(tall - 8, 26);
    return [...mark.runs.map((run, i) =>
      shape('circle', { cx: x.at(run), cy: y + spread * ((i * 0.618) % 1 - 0.5), r: 2.6, class: 'run' })),
    ...(hasInterval ? [shape('path', { d: `M${low} ${y}H${high}`, class: 'whisker' })] : []),
    marker(panel.series[mark.series].colour, x.at(mark.value), y, mark.isCensored, tall < 12 ? 3.6 : 5)];
  };

  /**
   * Draws a facet within a box. Without a label column, labels go above their rows.
   * @param {Facet} facet
   * @param {{ left: number, right: number, top: number, each: number, labels: number, texts: number, width: number,
   *   head: number }} box `head` is the height of a row's texts if they go above it, and otherwise 0.
   */
  const drawFacet = (facet, { left, right, top, each, labels, texts, width, head }) => {
    const isAbove = head > 0;
    const x = scaleFor(facet, left + (isAbove ? 6 : labels), right - (isAbove ? 14 : texts));
    const first = top + (facet.title ? titleHeight : 0), bottom = first + each * facet.rows.length;
    const group = shape('g', {}, xAxis(x, first, bottom, facet.axis, width));
    if (facet.title) {
      const from = panel.isRates ? x.from : left;
      group.append(fitted({ x: from, y: top + 15, class: 'strong' }, facet.title, right - from, 14, true));
    }
    if (panel.isRates)
      group.prepend(shape('rect',
        { x: x.from, y: first, width: right - x.from, height: bottom - first, class: 'back' }));
    if (facet.band) {
      const [from, to] = [x.at(facet.band.low ?? -Infinity), x.at(facet.band.high ?? Infinity)];
      group.append(shape('rect', { x: from, y: first, width: Math.max(1, to - from), height: bottom - first,
        class: facet.isDifference ? 'zone' : 'zone allowed' }));
    }
    if (facet.isDifference || panel.isRates) {
      group.append(shape('path', { class: 'zero', d: facet.rows.map((_, i) =>
        `M${x.at(0)} ${first + i * each + (isAbove ? head + 1 : 0)}V${first + (i + 1) * each}`).join('') }));
    }
    facet.rows.forEach((row, i) => {
      const y = first + i * each, { label, badge, problems } = textsOf(row, width, isAbove);
      const below = badge.length + problems.length;
      const line = isAbove ? y + head + 14 - textLine * (label.length + below) : y + each / 2 + 5;
      const tall = (each - head - (mostMarks > 1 ? 6 : 0)) / Math.max(1, row.marks.length);
      if (i > 0 && (row.isTotal || mostMarks > 1))
        group.append(shape('path', { d: `M${left} ${y}H${right}`, class: row.isTotal ? 'zero' : 'grid' }));
      const style = row.isTotal ? 'strong' : 'label', isNone = panel.isRates && row.marks[0]?.value === 0;
      if (isAbove) group.append(textBlock({ x: left + 10, y: line, class: style }, label));
      else if (labels > 0)
        group.append(textBlock({ x: labels - 10, y: line, 'text-anchor': 'end', class: style }, label));
      if (badge.length > 0)
        group.append(textBlock({ x: left + 10, y: line + textLine * label.length, class: toneOf(row.tone) }, badge));
      if (problems.length > 0) {
        const at = line + textLine * (label.length + badge.length);
        group.append(textBlock({ x: left + 10, y: at, class: 'bad' }, problems));
      }
      const remarks = [[row.badge, toneOf(row.tone)], [row.problems ?? '', 'bad']].filter(([text]) => text && !below);
      const said = shape('text', { y: line, x: isAbove ? right : x.to + 14, 'text-anchor': isAbove ? 'end' : 'start' },
        shape('tspan', { class: isNone ? '' : 'strong' }, row.text),
        ...remarks.flatMap(([text, tone], k) =>
          [row.text || k > 0 ? ' · ' : '', shape('tspan', { class: tone }, text)]));
      group.append(said, ...row.marks.map((mark, k) => {
        const from = y + head + (mostMarks > 1 ? 3 : 0) + k * tall;
        const made = pressable(colourClass(panel.series[mark.series].colour), mark.story, () => press(mark),
          shape('rect', { x: x.from, y: from, width: right - x.from, height: tall, class: 'field' }),
          ...shapesOf(mark, x, from + tall / 2, tall));
        made.classList.toggle('opens', mark.opens !== null);
        return made;
      }));
    });
    return { group, bottom: bottom + axisHeight };
  };

  /** @param {ChartRow} row */
  const textWidth = row => widthOf(row.text, 14, true) + widthOf(` · ${row.badge}`, 13, row.tone > 0) + 18
    + (row.problems ? widthOf(`${row.badge && ' · '}${row.problems}`, 13, true) : 0);

  /**
   * The lines of a row's label, and those of its verdict and problems if they need lines of their own.
   * @param {ChartRow} row
   * @param {number} width The chart's.
   * @param {boolean} isAbove
   */
  const textsOf = (row, width, isAbove) => {
    const label = described(scenario, row.label, width * 0.4);
    if (!isAbove || widthOf(label, 14, row.isTotal) + textWidth(row) < width)
      return { label: [label], badge: [], problems: [] };
    const [badge, problems] = [row.badge, row.problems].map(text => text ? linesOf(text, width - 10, 13, true) : []);
    return { label: linesOf(label, width - widthOf(row.text, 14, true) - 20, 14, row.isTotal), badge, problems };
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height } = roomIn(host), { facets } = panel, count = facets.length;
    const labels = 12 + Math.max(0, ...rows.map(row => widthOf(textsOf(row, width, false).label[0], 14, row.isTotal)));
    const texts = Math.max(14, ...rows.map(textWidth));
    const isAlike = new Set(facets.map(facet => `${facet.axis} ${facet.rows.map(row => row.label)}`)).size === 1;
    const isAcross = panel.isRates && isAlike && (width - labels) / count - texts >= 140;
    const isAbove = width - labels - texts < 140, legend = legendOf(keys(width), width);
    const above = isAbove ? rows.map(row => textsOf(row, width, true)) : [];
    const head = textLine * Math.max(0, ...above.map(lines => Object.values(lines).flat().length));
    const stacked = facets.slice(0, isAcross ? 1 : count), lines = stacked.flatMap(facet => facet.rows).length;
    const fixed = stacked.reduce((sum, facet) => sum + gap + axisHeight + (facet.title ? titleHeight : 0),
      legend.height - gap);
    const each = Math.max(head + Math.max(22, mostMarks * 10 + 6), Math.min(64, (height - fixed) / lines));
    const chart = chartOf(width, Math.max(0, Math.floor(fixed + each * lines)), panel.title);
    chart.append(legend.group);
    let top = legend.height;
    facets.forEach((facet, i) => {
      const column = (width - labels) / count, left = isAcross && i > 0 ? labels + i * column : 0;
      const right = isAcross ? labels + (i + 1) * column - (i + 1 < count ? 22 : 0) : width;
      const drawn = drawFacet(facet,
        { left, right, top, each, texts, width, head, labels: left > 0 || isAbove ? 0 : labels });
      chart.append(drawn.group);
      if (!isAcross) top = drawn.bottom + gap;
    });
    host.append(chart, ...chartNotes(panel.notes ?? []));
  };

  const hint = marks.some(mark => mark.opens) ? 'Click a rate for its runs, nodes and first wrong blocks.'
    : marks.some(mark => mark.set !== null) ? 'Click a mark for its value and the command that repeats it.' : '';
  return [{ title: panel.name, heading: panel.title, hint, draw }];
};
