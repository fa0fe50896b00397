// The latency of each set around the disturbances, by simulated time.

/**
 * @typedef {{ set: string, series: Series, seconds: number, values: (number | null)[] }} ChangeCurve
 * @typedef {{ name: string, steps: number[][], facets: { axis: string, curves: ChangeCurve[] }[] }} ChangeCondition
 */

/**
 * @param {{ title: string, axis: string, conditions: ChangeCondition[] }} panel
 * @param {Scenario} scenario
 */
kinds.changechart = (panel, scenario) => {
  const left = 62, right = 14, gap = 16, lowest = 130, mostCurves = 6;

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
    // Sets that share a colour, or are too many, are shown one at a time.
    const isCrowded = all.length > Math.min(mostCurves, new Set(all.map(one => one.series.colour)).size);
    const single = Math.max(0, labels.indexOf(scenario.state.changeSet)), shown = isCrowded ? [all[single]] : all;
    const room = roomIn(host, selector('Condition', names, chosen, at => { scenario.state.change = names[at]; }),
      ...isCrowded ? [selector('Set', labels, single, at => { scenario.state.changeSet = labels[at]; })] : []);
    const legend = legendOf([...shown.map(({ series }) => styleKey(series.name, `curve ${colourClass(series.colour)}`)),
      styleKey('disturbance', 'target'),
      ...steps.some(([start, end]) => end > start) ? [styleKey('while it lasts', 'fault')] : []], room.width);
    const each = isNarrow() ? lowest : Math.max(lowest, (room.height - legend.height - axisHeight) / facets.length);
    const bottom = legend.height + each * facets.length;
    const ends = [...curves.map(one => one.seconds * one.values.length), ...steps.map(([, end]) => end)];
    const x = scaleOf([0, ...ends], left, room.width - right, 0);
    const plots = facets.flatMap((facet, i) => {
      const own = facet.curves.filter(curve => shown.some(one => one.set === curve.set));
      const values = own.flatMap(curve => curve.values).flatMap(value => value ?? []), top = legend.height + i * each;
      const y = scaleOf(values, top + each, top + gap);
      return [...steps.flatMap(step => marksOf(step, x, y)), yAxis(y, x.from, x.to, facet.axis),
        ...own.map(curve => lineOf(curve, x, y))];
    });
    host.append(fill(chartOf(room.width, bottom + axisHeight, `Latency of each set over time, ${name}.`),
      { 'data-subject': name },
      [legend.group, xAxis(x, legend.height + gap, bottom, panel.axis, room.width), ...plots]));
  };

  return [{ title: 'Over time', heading: panel.title, draw,
    hint: 'Each point covers the waits of a few seconds. In a gap, there were none.' }];
};
