// Estimates against the levels of a swept factor: a line per series, and a panel per level of the second factor.

/** @typedef {{ mark: Mark, x: number }} CurvePoint */

/**
 * @param {{ title: string, factor: string, series: Series[], facets: Facet[],
 *   stops: { label: string, place: number, isNumber: boolean }[] }} panel
 * @param {Scenario} scenario
 */
kinds.curves = (panel, scenario) => {
  const left = 50, gap = 14, titleHeight = panel.facets[0].title ? 21 : 0;
  const marks = panel.facets.flatMap(facet => facet.rows).flatMap(row => row.marks);
  const values = panel.facets.flatMap(facet => facet.extent);
  // A single facet has room to label its lines directly. Several share a legend.
  const hasOneFacet = panel.facets.length === 1;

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

  /** The points that a series' line joins. @type {(points: CurvePoint[], colour: number) => CurvePoint[]} */
  const onLine = (points, colour) => points.filter(({ mark }) => mark.colour === colour && !mark.isOffAxis);

  /** @type {(points: CurvePoint[], x: Scale, y: Scale) => SVGElement[]} */
  const lineLabels = (points, x, y) => {
    const lines = panel.series.map(({ colour }) => onLine(points, colour)
      .map(point => /** @type {Pixel} */ ([point.x, y.at(point.mark.value)])));
    return labeller(x, y, lines, lines.flat()).onLines(panel.series.map(({ name, colour }) =>
      ({ rows: name ? labelRows(described(scenario, name, 240)) : [], style: colourClass(colour) })));
  };

  /**
   * A number's marks stand at its value, and grow if others cover them. Those of a name or a halt stand side by side.
   * @param {Facet} facet
   * @param {{ from: number, to: number, top: number, bottom: number }} box
   */
  const drawFacet = (facet, { from, to, top, bottom: foot }) => {
    const bottom = foot - textLine * (labelRowsIn(to - from) - 1);
    // The highest line's label needs room above it.
    const y = scaleKindOf(facet)(values, bottom - 7, top + titleHeight + 10,
      hasOneFacet && panel.series.length > 1 ? 0.1 : 0);
    const step = (to - from) / panel.stops.length, aside = Math.min(17, step * 0.7 / panel.series.length);
    /** @param {number} place */
    const xOf = place => from + (place + 0.5) * step;
    const axis = yAxis(y, from, to, facet.axis), middle = (from + to) / 2;
    if (from > left) for (const text of axis.querySelectorAll('text')) text.remove();
    axis.append(...levelLabels(xOf, { from, to }, bottom + 14),
      fitted({ x: middle, y: foot + 30, 'text-anchor': 'middle', class: 'axis-label' }, panel.factor, to - from, 13));
    const points = panel.stops.flatMap(({ label, place, isNumber }) =>
      facet.rows.filter(row => row.label === label).flatMap(row => row.marks).map(mark =>
        ({ mark, x: xOf(place)
          + (isNumber && !mark.isOffAxis ? 0 : (mark.colour - (panel.series.length - 1) / 2) * aside) })));
    return shape('g', {},
      shape('rect', { x: from, y: y.to - 10, width: to - from, height: y.from - y.to + 17, class: 'back' }), axis,
      ...allowedArea(scaleOf([], from, to), y, null, facet.band),
      fitted({ x: middle, y: top + 15, 'text-anchor': 'middle', class: 'strong' }, facet.title, to - from, 14, true),
      ...panel.series.map(({ colour }) => shape('path', { class: `curve ${colourClass(colour)}`,
        d: onLine(points, colour)
          .map(({ mark, x }, k) => `${k === 0 ? 'M' : 'L'}${x} ${y.at(mark.value)}`).join('') })),
      ...points.map(({ mark, x }) => {
        const hasInterval = mark.low !== null || mark.high !== null, at = placeOf(mark, y);
        const covering = points.filter(one => one.mark.colour > mark.colour && one.x === x
          && Math.abs(placeOf(one.mark, y) - at) < 2);
        const radius = 4.5 + 2 * Math.min(covering.length, 3);
        return pressable(colourClass(mark.colour), mark.story, () => tellMark(scenario, mark),
          shape('circle', { cx: x, cy: at, r: radius + 2, class: 'field' }),
          ...hasInterval ? [shape('path', { class: 'whisker light', 'pointer-events': 'none',
            d: `M${x - 3} ${y.at(mark.low ?? -Infinity)}h6m-3 0V${y.at(mark.high ?? Infinity)}m-3 0h6` })] : [],
          ...symbolOf(mark, x, at, radius));
      }), ...hasOneFacet ? lineLabels(points, scaleOf([], from, to), y) : []);
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height } = roomIn(host), { facets } = panel, count = facets.length;
    const narrowest = Math.max(110, ...facets.map(facet => widthOf(facet.title, 14, true))) + gap;
    const lines = Math.ceil(count / Math.max(1, Math.floor((width - left + gap) / narrowest)));
    const across = Math.ceil(count / lines), legend = legendOf([
      ...panel.series.filter(series => series.name && !hasOneFacet).map(one => seriesKey(scenario, one, width - 22)),
      ...bandKeys(facets), ...markKeys(marks)], width);
    const each = Math.max(200 + titleHeight, Math.floor((height - legend.height) / lines));
    const total = legend.height + each * lines;
    const column = (width - left + gap) / across, chart = chartOf(width, total, panel.title);
    chart.append(legend.group, ...facets.map((facet, i) => {
      const from = left + (i % across) * column, top = legend.height + Math.floor(i / across) * each;
      return drawFacet(facet, { from, to: from + column - gap, top, bottom: top + each - axisHeight });
    }));
    host.append(chart);
  };

  return [{ title: panel.title, draw,
    hint: `Click a mark for its value${marks.some(mark => mark.set) ? ' and the command that repeats it' : ''}.` }];
};
