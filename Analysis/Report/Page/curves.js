// Estimates against the levels of a swept factor: a line per series, and a panel per level of the second factor.

/**
 * @param {{ name: string, title: string, factor: string, series: Series[], facets: Facet[] }} panel
 * @param {Scenario} scenario
 */
kinds.curves = (panel, scenario) => {
  const left = 50, gap = 14, titleHeight = panel.facets[0].title ? 21 : 0;
  const marks = panel.facets.flatMap(facet => facet.rows).flatMap(row => row.marks);
  const values = panel.facets.flatMap(extentOf);

  /** @type {Key['symbol']} */
  const symptomRing = (cx, cy) => shape('circle', { cx, cy, r: 8, class: 'wrong' });

  /**
   * Levels are evenly spaced. A level's marks are offset so that equal values stay visible.
   * @param {Facet} facet
   * @param {{ from: number, to: number, top: number, bottom: number }} box
   */
  const drawFacet = (facet, { from, to, top, bottom }) => {
    const y = scaleOf([0, ...values.some(one => one !== 0) ? values : [1]], bottom - 7, top + titleHeight + 7, 0);
    const step = (to - from) / facet.rows.length, aside = Math.min(12, step * 0.7 / panel.series.length);
    const every = Math.ceil(Math.max(...facet.rows.map(row => widthOf(row.label, 13) + 6)) / step);
    const last = facet.rows.length - 1;
    /** @param {number} i */
    const isLabelled = i => i === 0 || i === last || (i % every === 0 && i + every <= last);
    const axis = yAxis(y, from, to, facet.axis), middle = (from + to) / 2;
    if (from > left) for (const text of axis.querySelectorAll('text')) text.remove();
    axis.append(...facet.rows.flatMap((row, i) => !isLabelled(i) ? []
      : [shape('text', { x: from + (i + 0.5) * step, y: bottom + 14, 'text-anchor': 'middle' }, row.label)]),
    fitted({ x: middle, y: bottom + 30, 'text-anchor': 'middle', class: 'axis-label' }, panel.factor, to - from, 13));
    const points = facet.rows.flatMap((row, i) => row.marks.map(mark =>
      ({ mark, x: from + (i + 0.5) * step + (mark.series - (panel.series.length - 1) / 2) * aside })));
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
        return pressable(colourClass(colour), story,
          () => tell(story,
            mark.set ? commandOf({ ...scenario, name: mark.scenario ?? scenario.name }, mark.set) : ''),
          shape('rect', { x: x - aside / 2, y: y.to, width: aside, height: y.from - y.to, class: 'field' }),
          ...hasInterval ? [shape('path', { class: 'whisker light',
            d: `M${x - 3} ${y.at(mark.low ?? -Infinity)}h6m-3 0V${y.at(mark.high ?? Infinity)}m-3 0h6` })] : [],
          marker(colour, x, y.at(mark.value), mark.isCensored, 4.5),
          ...mark.sign ? [shape('text', { x: x + 8, y: y.at(mark.value) - 4 }, mark.sign)] : [],
          ...mark.symptoms ? [symptomRing(x, y.at(mark.value))] : []);
      }));
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height } = roomIn(host), { facets } = panel, count = facets.length;
    const narrowest = Math.max(110, ...facets.map(facet => widthOf(facet.title, 14, true))) + gap;
    const lines = Math.ceil(count / Math.max(1, Math.floor((width - left + gap) / narrowest)));
    const across = Math.ceil(count / lines), legend = legendOf([
      ...panel.series.filter(series => series.name).map(series => seriesKey(scenario, series, width - 22)),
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
