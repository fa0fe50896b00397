// A trade-off: each set is a point by two primary metrics, with its confidence intervals.

/**
 * @typedef {{ title: string, across: Facet, up: Facet, points: ChartRow[] }} TradeView
 * @typedef {{ title: string, views: TradeView[] }} TradeOff
 * @typedef {{ from: number, to: number, y: number }} LabelPlace
 */

/**
 * The nearest free place for a point's label.
 * @param {{ cx: number, cy: number, wide: number }} label
 * @param {Scale} x
 * @param {Scale} y
 * @param {LabelPlace[]} taken
 * @returns {LabelPlace | undefined}
 */
const freePlace = ({ cx, cy, wide }, x, y, taken) => Array.from({ length: 20 }, (_, step) => 14 + 17 * step)
  .flatMap(dy => [cy - dy, cy + dy])
  .flatMap(at => [cx + 12, cx - 12 - wide, x.from + 4].map(from => ({ from, to: from + wide, y: at })))
  .filter(one => one.from >= x.from && one.to <= x.to && one.y > y.to && one.y < y.from - 8)
  .find(one => taken.every(other => one.to < other.from || one.from > other.to || Math.abs(one.y - other.y) >= 17));

/**
 * @param {TradeOff} panel
 * @param {Scenario} scenario
 */
kinds.tradeoff = (panel, scenario) => {
  const conditions = panel.views.map(view => view.title), left = 58;

  /** How much the sets differ under a condition. @param {TradeView} view */
  const spread = view => {
    const values = view.up.rows.flatMap(row => row.marks).map(mark => mark.value);
    return (Math.max(...values) - Math.min(...values)) / Math.abs(values[0] || 1);
  };
  const widest = panel.views.reduce((best, view, i) => spread(view) > spread(panel.views[best]) ? i : best, 0);
  /** @type {{ there: number }} */
  const chosen = scenario.state[`${panel.views[0].up.axis} ${conditions}`] ??= { there: widest };

  /** @type {(facet: Facet, from: number, to: number) => Scale} */
  const scaleFor = (facet, from, to) => scaleKindOf(facet)(facet.extent, from, to, 0.12);

  /** The pixels of a mark's interval. @type {(mark: Mark, scale: Scale) => number[]} */
  const endsOf = (mark, scale) => mark.low === null && mark.high === null
    ? [placeOf(mark, scale), placeOf(mark, scale)] : [mark.low ?? -Infinity, mark.high ?? Infinity].map(scale.at);

  /** @type {(view: TradeView, x: Scale, y: Scale) => SVGElement[]} */
  const pointsOf = (view, x, y) => {
    const shown = view.points.flatMap((point, set) => {
      const [[across], [up]] = [view.across.rows[set].marks, view.up.rows[set].marks];
      return across && up ? [{ point, across, up, cx: placeOf(across, x), cy: placeOf(up, y) }] : [];
    });
    const taken = shown.map(({ cx, cy }) => ({ from: cx - 6, to: cx + 6, y: cy }));
    return shown.map(({ point, across, up, cx, cy }) => {
      const name = point.label;
      const place = freePlace({ cx, cy, wide: widthOf(name, 14, true) }, x, y, taken);
      if (place) taken.push(place);
      const mark = { ...up, story: `${across.story} ${up.story}`, isCensored: across.isCensored || up.isCensored };
      const [[from, to], [low, high]] = [endsOf(across, x), endsOf(up, y)];
      const label = !place ? [] : [
        shape('path', { class: 'grid', d: `M${cx} ${cy}L${Math.max(place.from, Math.min(place.to, cx))} ${place.y}` }),
        shape('text', { x: place.from, y: place.y + 5, class: 'name halo' }, name)];
      return pressable(colourClass(mark.colour), mark.story, () => tellMark(scenario, mark), ...label,
        shape('path', { class: 'ring', d: `M${from} ${cy}H${to}M${cx} ${low}V${high}` }), ...symbolOf(mark, cx, cy, 6));
    });
  };

  /** The problems and bounds under all conditions, so that the selector hides none. */
  const notes = panel.views.flatMap(({ title, points }) => {
    const remarks = points.map(({ text, problem }) => [text, problem].filter(Boolean).join('; '));
    return [...new Set(remarks)].filter(Boolean).map(remark => {
      const names = points.filter((_, i) => remarks[i] === remark).map(one => one.label);
      return `${names.join(' and ')}${title && ` (${title})`}: ${remark}`;
    });
  });

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height } = roomIn(host,
      selector('Condition', conditions, chosen.there, at => { chosen.there = at; }));
    const view = panel.views[chosen.there], { across, up } = view, chart = chartOf(width, height, panel.title);
    const marks = [...across.rows, ...up.rows].flatMap(row => row.marks);
    const legend = legendOf([...bandKeys([across, up]), ...markKeys(marks)], width);
    const x = scaleFor(across, left, width - 14), y = scaleFor(up, height - axisHeight, legend.height + 8);
    chart.dataset.subject = view.title;
    chart.append(legend.group, ...allowedArea(x, y, across.band, up.band),
      xAxis(x, y.to, y.from, across.axis, width), yAxis(y, left, x.to, up.axis), ...pointsOf(view, x, y));
    host.append(chart, ...chartNotes(notes));
  };

  // A single condition has no menu that names it.
  const heading = conditions.length === 1 && conditions[0] ? `${panel.title} (${conditions[0]})` : panel.title;
  return [{ title: 'Trade-off', heading, draw,
    hint: 'Click a point for its values and the command that repeats it.' }];
};
