// The trade-off of a search: each set is a point by two primary metrics, with its confidence intervals.

/**
 * @typedef {{ set: string, told: string, isTaken: boolean, isBeaten: boolean, isCensored?: boolean[],
 *   there: (number[] | null)[][] }} TradePoint
 * `there` holds, by condition and metric, the value and the ends of its interval.
 */

/**
 * @param {{ metrics: string[], margins: (number | null)[], conditions: string[], points: TradePoint[] }} panel
 * @param {Scenario} scenario
 */
kinds.trades = (panel, scenario) => {
  /** How much the sets differ under a condition. @param {number} there */
  const spread = there => {
    const values = panel.points.flatMap(point => point.there[there][1]?.slice(0, 1) ?? []);
    return (Math.max(...values) - Math.min(...values)) / Math.abs(values[0] || 1);
  };
  const widest = panel.conditions.reduce((best, _, i) => spread(i) > spread(best) ? i : best, 0);
  /** @type {{ across: number, up: number, there: number }} */
  const chosen = scenario.state[`trades ${panel.metrics} ${panel.conditions}`] ??= { across: 0, up: 1, there: widest };

  /**
   * Widens an axis to two equivalence margins, so that negligible differences look small.
   * @param {number[]} values
   * @param {number} metric
   */
  const widened = (values, metric) => {
    const middle = (Math.min(...values) + Math.max(...values)) / 2, margin = panel.margins[metric] ?? 0;
    return values.length === 0 ? [] : [...values, middle - margin, middle + margin];
  };

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height } = roomIn(host,
      selector('Condition', panel.conditions, chosen.there, at => { chosen.there = at; }),
      ...(panel.metrics.length <= 2 ? []
        : [selector('Vertical axis', panel.metrics, chosen.up, at => { chosen.up = at; }),
        selector('Horizontal axis', panel.metrics, chosen.across, at => { chosen.across = at; })]));
    const shown = panel.points.flatMap(point => {
      const [across, up] = [point.there[chosen.there][chosen.across], point.there[chosen.there][chosen.up]];
      return across && up ? [{ point, across, up }] : [];
    });
    const left = 58, bottom = height - axisHeight, chart = chartOf(width, height, 'Trade-off between the sets');
    const x = scaleOf(widened(shown.flatMap(one => one.across), chosen.across), left, width - 14, 0.12);
    const y = scaleOf(widened(shown.flatMap(one => one.up), chosen.up), bottom, 8, 0.12);
    chart.dataset.subject = panel.conditions[chosen.there];
    chart.append(xAxis(x, y.to, bottom, panel.metrics[chosen.across], width),
      yAxis(y, left, x.to, panel.metrics[chosen.up]));
    const taken = shown.map(({ across, up }) =>
      ({ from: x.at(across[0]) - 6, to: x.at(across[0]) + 6, y: y.at(up[0]) }));
    // The best set's label is placed first, and its point drawn on top.
    for (const { point, across, up } of shown.toSorted((a, b) => Number(b.point.isTaken) - Number(a.point.isTaken))) {
      const cx = x.at(across[0]), cy = y.at(up[0]);
      const name = point.set + (point.isTaken ? ' ★ best' : '')
        + (point.isCensored?.[chosen.there] ? ' (censored)' : '');
      const wide = widthOf(name, 14, true), story = `${point.set}: ${point.told}`;
      const places = [-14, 14, -30, 30, -46, 46].flatMap(dy => [cx + 12, cx - 12 - wide]
        .map(from => ({ from, to: from + wide, y: cy + dy })))
        .filter(one => one.from >= left && one.to <= width && one.y > 6 && one.y < bottom - 6);
      const place = places.find(one =>
        taken.every(other => one.to < other.from || one.from > other.to || Math.abs(one.y - other.y) >= 14))
          ?? places[0];
      if (place) taken.push(place);
      chart.insertBefore(pressable(point.isTaken ? 'good' : colourOf(scenario, point.set), story,
        () => tell(story, commandOf(scenario, point.set)),
        shape('path', { class: 'ring',
          d: `M${x.at(across[1])} ${cy}H${x.at(across[2])}M${cx} ${y.at(up[1])}V${y.at(up[2])}` }),
        ...(point.isTaken ? [shape('circle', { cx, cy, r: 11, class: 'ring' })] : []),
        marker(Math.max(0, scenario.sets.indexOf(point.set)), cx, cy, point.isBeaten, 6),
        ...(place ? [shape('text', { x: place.from, y: place.y + 5, class: 'name halo' }, name)] : [])),
      chart.querySelector('.mark'));
    }
    host.append(chart);
  };

  return [{ title: 'Trade-off', heading: 'Trade-off: median, 90% CI; hollow: beaten or ruled out',
    hint: 'Click a point for its parameter values.', draw }];
};
