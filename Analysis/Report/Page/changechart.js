// The latency of each set around the disturbances, by simulated time.

/**
 * @typedef {{ set: string, series: Series, seconds: number, values: (number | null)[],
 *   unfinished: (number | null)[], dropouts: number[] }} ChangeCurve
 * @typedef {{ name: string, steps: number[][], facets: { axis: string, curves: ChangeCurve[] }[] }} ChangeCondition
 */

/**
 * @param {{ title: string, axis: string, conditions: ChangeCondition[] }} panel
 * @param {Scenario} scenario
 */
kinds.changechart = (panel, scenario) => {
  const left = 62, right = 14, gap = 16, lowest = 130, stripHeight = 96, mostLabels = 4, mostCurves = 15;

  /**
   * A line that breaks where nothing completed. A lone point is a short dash.
   * @param {ChangeCurve} curve
   * @param {Scale} x
   * @param {Scale} y
   */
  const lineOf = ({ series, seconds, values }, x, y) => {
    const corners = values.map((value, i) => {
      if (value === null) return '';
      const point = `${x.at((i + 0.5) * seconds).toFixed(1)} ${y.at(value).toFixed(1)}`;
      return i > 0 && values[i - 1] !== null ? `L${point}` : `M${point}m-2 0h2`;
    });
    return shape('path', { d: corners.join(''), class: `curve ${colourClass(series.colour)}` },
      shape('title', {}, series.name));
  };

  /** Rings the points at which runs drop out. @type {(...all: Parameters<typeof lineOf>) => SVGElement[]} */
  const dropoutsOf = ({ series, seconds, values, dropouts }, x, y) =>
    dropouts.map(i => shape('g', { class: colourClass(series.colour) },
      marker(1, x.at((i + 0.5) * seconds), y.at(values[i] ?? 0), true)));

  /**
   * The shares of unfinished waits, under their latency.
   * @param {ChangeCurve[]} curves
   * @param {number[][]} steps
   * @param {Scale} x
   * @param {number} top
   */
  const stripOf = (curves, steps, x, top) => {
    const y = scaleOf([0, ...curves.flatMap(curve => curve.unfinished).flatMap(share => share ?? [])],
      top + stripHeight, top + gap);
    return [...steps.flatMap(step => marksOf(step, x, y)), yAxis(y, x.from, x.to, 'unfinished (%)'),
      ...curves.map(curve => lineOf({ ...curve, values: curve.unfinished }, x, y)),
      ...readoutOver(x, y, 'unfinished (%)', curves.map(curve => readingOf(curve, curve.unfinished)))];
  };

  /** @type {(curve: ChangeCurve, values: (number | null)[]) => Reading} */
  const readingOf = ({ series, seconds }, values) => ({ name: labelRows(series.name)[0],
    style: colourClass(series.colour), valueAt: at => values[Math.floor(at / seconds)] ?? null });

  /** @type {(curves: ChangeCurve[], x: Scale, y: Scale) => SVGElement[]} */
  const labelsOf = (curves, x, y) => {
    const labels = labeller(x, y, curves.map(({ seconds, values }) => values.flatMap((value, i) =>
      value === null ? [] : [/** @type {Pixel} */ ([x.at((i + 0.5) * seconds), y.at(value)])])));
    return curves.flatMap(({ series }, i) => labels.onLine(labelRows(series.name), i, colourClass(series.colour)));
  };

  /** @type {(step: number[], x: Scale, y: Scale) => SVGElement[]} */
  const marksOf = ([start, end], x, y) => [
    shape('rect',
      { x: x.at(start), y: y.to, width: x.at(end) - x.at(start), height: y.from - y.to, class: 'fault wash' }),
    shape('path', { d: `M${x.at(start)} ${y.to}V${y.from}`, class: 'target' })];

  /** @param {HTMLElement} host */
  const draw = host => {
    const names = panel.conditions.map(one => one.name), chosen = Math.max(0, names.indexOf(scenario.state.change));
    const { name, steps, facets } = panel.conditions[chosen], curves = facets.flatMap(facet => facet.curves);
    const all = [...new Map(curves.map(one => [one.set, one])).values()], labels = all.map(one => one.series.name);
    // With more sets, the legend would take the lines' room, so they are shown one at a time.
    const isCrowded = all.length > mostCurves;
    const single = Math.max(0, labels.indexOf(scenario.state.changeSet)), shown = isCrowded ? [all[single]] : all;
    const room = roomIn(host, selector('Condition', names, chosen, at => { scenario.state.change = names[at]; }),
      ...isCrowded ? [selector('Set', labels, single, at => { scenario.state.changeSet = labels[at]; })] : []);
    const drawn = facets.map(facet => facet.curves.filter(curve => shown.some(one => one.set === curve.set)));
    const strips = drawn.map(own => own.filter(curve => curve.unfinished.length > 0));
    /** The height of the first facets' strips. @param {number} count */
    const stripsOver = count => stripHeight * strips.slice(0, count).filter(own => own.length > 0).length;
    /** @type {(x: number, y: number) => SVGElement} */
    const symbol = (x, y) => marker(1, x, y, true);
    // A few lines are labelled in the first facet. The legend has all others.
    const labelled = shown.length > mostLabels ? [] : drawn[0].filter(one => one.values.some(value => value !== null));
    const unlabelled = shown.filter(({ set }) => !labelled.some(one => one.set === set));
    const legend = legendOf([
      ...unlabelled.map(({ series }) => styleKey(series.name, `curve ${colourClass(series.colour)}`)),
      ...drawn.flat().some(curve => curve.dropouts.length > 0) ? [{ text: 'runs drop out of the mean', symbol }] : [],
      styleKey('disturbance', 'target'),
      ...steps.some(([start, end]) => end > start) ? [styleKey('while it lasts', 'fault')] : []], room.width);
    const free = room.height - legend.height - axisHeight - stripsOver(facets.length);
    const each = isNarrow() ? lowest : Math.max(lowest, free / facets.length);
    const bottom = legend.height + each * facets.length + stripsOver(facets.length);
    const ends = [...curves.map(one => one.seconds * one.values.length), ...steps.map(([, end]) => end)];
    const x = scaleOf([0, ...ends], left, room.width - right, 0);
    const plots = facets.flatMap((facet, i) => {
      const own = drawn[i], top = legend.height + i * each + stripsOver(i);
      const values = own.flatMap(curve => curve.values).flatMap(value => value ?? []);
      const y = scaleOf(values, top + each, top + gap);
      return [...steps.flatMap(step => marksOf(step, x, y)), yAxis(y, x.from, x.to, facet.axis),
        ...own.flatMap(curve => [lineOf(curve, x, y), ...dropoutsOf(curve, x, y)]),
        ...i === 0 ? labelsOf(labelled, x, y) : [],
        ...readoutOver(x, y, facet.axis, own.map(curve => readingOf(curve, curve.values))),
        ...strips[i].length > 0 ? stripOf(strips[i], steps, x, top + each) : []];
    });
    host.append(fill(chartOf(room.width, bottom + axisHeight, `Latency of each set over time, ${name}.`),
      { 'data-subject': name },
      [legend.group, xAxis(x, legend.height + gap, bottom, panel.axis, room.width), ...plots]));
  };

  return [{ title: 'Over time', heading: panel.title, draw,
    hint: 'Each point covers the finished waits that began in a few seconds. In a gap, there were none.' }];
};
