// Estimates against the levels of a swept factor: a line per series, and a panel per level of the second factor.

/**
 * @param {{ name: string, title: string, factor: string, series: Series[], facets: Facet[], spacing: string,
 *   stops: { label: string, place: number, isNumber: boolean }[] }} panel
 * @param {Scenario} scenario
 */
kinds.curves = (panel, scenario) => {
  const left = 50, gap = 14, titleHeight = panel.facets[0].title ? 21 : 0;
  const marks = panel.facets.flatMap(facet => facet.rows).flatMap(row => row.marks);
  const values = panel.facets.flatMap(extentOf);
  // A single facet has room to label its lines directly. Several share a legend.
  const hasOneFacet = panel.facets.length === 1;

  /** @type {Key['symbol']} */
  const symptomRing = (cx, cy) => shape('circle', { cx, cy, r: 8, class: 'wrong' });

  /** A reader can infer a number between two others, but not a name. So crowded names alternate between two rows. */
  const labelRowsIn = (/** @type {number} */ width) => panel.stops.some(({ label, isNumber }) =>
    !isNumber && widthOf(label, 13) + 6 > width / panel.stops.length) ? 2 : 1;

  /**
   * The labels of the first level, the last, and those between them that have room.
   * @param {(place: number) => number} xOf
   * @param {{ from: number, to: number }} box
   * @param {number} y
   */
  const levelLabels = (xOf, { from, to }, y) => {
    const rows = labelRowsIn(to - from), free = [-Infinity, -Infinity];
    const all = panel.stops.map(({ label, place }, i) => {
      const half = widthOf(label, 13) / 2 + 3;
      return { label, half, row: i % rows, x: Math.max(from - gap / 2 + half, Math.min(to + 3 - half, xOf(place))) };
    });
    const last = all[all.length - 1];
    return all.flatMap(({ label, x, half, row }, i) => {
      const isEnd = i === 0 || i === all.length - 1;
      if (!isEnd && (x - half < free[row] || (row === last.row && x + half > last.x - last.half))) return [];
      free[row] = x + half;
      return [shape('text', { x, y: y + row * textLine, 'text-anchor': 'middle' }, label)];
    });
  };

  /** @type {(points: { mark: Mark, x: number }[], x: Scale, y: Scale) => SVGElement[]} */
  const lineLabels = (points, x, y) => {
    const lines = panel.series.map((_, i) => points.filter(point => point.mark.series === i)
      .map(point => /** @type {Pixel} */ ([point.x, y.at(point.mark.value)])));
    return labeller(x, y, lines, lines.flat()).onLines(panel.series.map(({ name, colour }) =>
      ({ rows: name ? labelRows(described(scenario, name, 240)) : [], style: colourClass(colour) })));
  };

  /**
   * A number's marks stand at its value, and grow if others cover them. Those of a name stand side by side.
   * @param {Facet} facet
   * @param {{ from: number, to: number, top: number, bottom: number }} box
   */
  const drawFacet = (facet, { from, to, top, bottom: foot }) => {
    const bottom = foot - textLine * (labelRowsIn(to - from) - 1);
    // The highest line's label needs room above it.
    const y = scaleOf([0, ...values.some(one => one !== 0) ? values : [1]], bottom - 7, top + titleHeight + 7,
      hasOneFacet && panel.series.length > 1 ? 0.1 : 0);
    const step = (to - from) / panel.stops.length, aside = Math.min(12, step * 0.7 / panel.series.length);
    /** @param {number} place */
    const xOf = place => from + (place + 0.5) * step;
    const axis = yAxis(y, from, to, facet.axis), middle = (from + to) / 2;
    if (from > left) for (const text of axis.querySelectorAll('text')) text.remove();
    const title = panel.spacing ? `${panel.factor} (${panel.spacing})` : panel.factor;
    axis.append(...levelLabels(xOf, { from, to }, bottom + 14),
      fitted({ x: middle, y: foot + 30, 'text-anchor': 'middle', class: 'axis-label' }, title, to - from, 13));
    const points = panel.stops.flatMap(({ label, place, isNumber }) =>
      facet.rows.filter(row => row.label === label).flatMap(row => row.marks).map(mark =>
        ({ mark, x: xOf(place) + (isNumber ? 0 : (mark.series - (panel.series.length - 1) / 2) * aside) })));
    return shape('g', {},
      shape('rect', { x: from, y: y.to - 7, width: to - from, height: y.from - y.to + 14, class: 'back' }), axis,
      ...allowedArea(scaleOf([], from, to), y, null, facet.band),
      fitted({ x: middle, y: top + 15, 'text-anchor': 'middle', class: 'strong' }, facet.title, to - from, 14, true),
      ...panel.series.map(({ colour }, i) => shape('path', { class: `curve ${colourClass(colour)}`,
        d: points.filter(point => point.mark.series === i)
          .map(({ mark, x }, k) => `${k === 0 ? 'M' : 'L'}${x} ${y.at(mark.value)}`).join('') })),
      ...points.map(({ mark, x }) => {
        const { colour } = panel.series[mark.series], hasInterval = mark.low !== null || mark.high !== null;
        const story = mark.story + (mark.symptoms ? ` Symptoms: ${mark.symptoms}.` : '');
        const covering = points.filter(one => one.mark.series > mark.series && one.x === x
          && Math.abs(y.at(one.mark.value) - y.at(mark.value)) < 2);
        const radius = 4.5 + 2 * Math.min(covering.length, 3);
        return pressable(colourClass(colour), story,
          () => tell(story,
            mark.set ? commandOf({ ...scenario, name: mark.scenario ?? scenario.name }, mark.set) : ''),
          shape('circle', { cx: x, cy: y.at(mark.value), r: radius + 2, class: 'field' }),
          ...hasInterval ? [shape('path', { class: 'whisker light', 'pointer-events': 'none',
            d: `M${x - 3} ${y.at(mark.low ?? -Infinity)}h6m-3 0V${y.at(mark.high ?? Infinity)}m-3 0h6` })] : [],
          marker(colour, x, y.at(mark.value), mark.isCensored, radius),
          ...mark.sign ? [shape('text', { x: x + 8, y: y.at(mark.value) - 4 }, mark.sign)] : [],
          ...mark.symptoms ? [symptomRing(x, y.at(mark.value))] : []);
      }), ...hasOneFacet ? lineLabels(points, scaleOf([], from, to), y) : []);
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height } = roomIn(host), { facets } = panel, count = facets.length;
    const narrowest = Math.max(110, ...facets.map(facet => widthOf(facet.title, 14, true))) + gap;
    const lines = Math.ceil(count / Math.max(1, Math.floor((width - left + gap) / narrowest)));
    const across = Math.ceil(count / lines), legend = legendOf([
      ...panel.series.filter(series => series.name && !hasOneFacet).map(one => seriesKey(scenario, one, width - 22)),
      ...bandKeys(facets), ...censoredKeys(marks),
      ...marks.some(mark => mark.symptoms) ? [{ text: 'symptoms', symbol: symptomRing }] : []], width);
    const each = Math.max(240 + titleHeight, Math.floor((height - legend.height) / lines));
    const total = legend.height + each * lines;
    const column = (width - left + gap) / across, chart = chartOf(width, total, panel.title);
    chart.append(legend.group, ...facets.map((facet, i) => {
      const from = left + (i % across) * column, top = legend.height + Math.floor(i / across) * each;
      return drawFacet(facet, { from, to: from + column - gap, top, bottom: top + each - axisHeight });
    }));
    const notes = facets.flatMap(({ title, notes: own = [] }) => own.map(text => title ? `${title}, ${text}` : text));
    host.append(chart, ...chartNotes(notes));
  };

  return [{ title: panel.name, heading: panel.title, draw,
    hint: `Click a mark for its value${marks.some(mark => mark.set) ? ' and the command that repeats it' : ''}.` }];
};
