// Cumulative distributions of the finality latency. The further left a curve, the better.

/**
 * @typedef {{ title: string, shares: number[], curves: { series: Series, seconds: number[] }[], spans?: number[] }}
 *   Distribution The axis includes the latencies in `spans`.
 */

/**
 * @param {Distribution} panel
 * @param {Scenario} scenario
 */
kinds.distribution = (panel, scenario) => {
  const left = 50, right = 12;

  /** @param {number[]} seconds */
  const isCut = seconds => seconds.length > 0 && seconds.length < panel.shares.length;

  /** @param {HTMLElement} host */
  const draw = host => {
    const { width, height } = roomIn(host), bottom = height - axisHeight;
    const drawn = panel.curves.filter(curve => curve.seconds.length > 0);
    // A set without a curve cannot be labelled directly.
    const legend = legendOf(panel.curves.filter(curve => !drawn.includes(curve))
      .map(({ series }) => seriesKey(scenario, series, width - 22)), width);
    const x = scaleOf([...panel.curves.flatMap(curve => curve.seconds), ...panel.spans ?? []],
      left, width - right, 0.04);
    const y = scaleOf([0, 100], bottom, legend.height + 6, 0), chart = chartOf(width, height, panel.title);
    chart.append(legend.group, yAxis(y, left, width - right, 'percentile'),
      xAxis(x, y.to, bottom, 'finality latency (s)', width));
    for (const { series, seconds } of drawn) {
      const points = seconds.map((value, i) => ({ value, percent: Math.round(1000 * panel.shares[i]) / 10 }));
      chart.append(shape('path', { class: `curve ${colourClass(series.colour)}`,
        d: `M${points.map(point => `${x.at(point.value)} ${y.at(point.percent)}`).join('L')}` }));
      for (const { value, percent } of points.filter(point => [50, 90, 99].includes(point.percent))) {
        const story = `${series.name}: p${percent} finality latency is ${number(value)} s.`;
        chart.append(pressable(colourClass(series.colour), story, () => tell(story, ''),
          shape('circle', { cx: x.at(value), cy: y.at(percent), r: 10, class: 'field' }),
          marker(series.colour, x.at(value), y.at(percent), false, 4)));
      }
    }
    const labels = labeller(x, y,
      drawn.map(({ seconds }) => seconds.map((value, i) => [x.at(value), y.at(100 * panel.shares[i])])));
    chart.append(...labels.onLines(drawn.map(({ series, seconds }) => ({ style: colourClass(series.colour),
      rows: [...labelRows(described(scenario, series.name, 240)), ...isCut(seconds) ? ['censored'] : []] }))));
    host.append(chart);
  };

  return [{ title: 'Latency', heading: panel.title, hint: 'Markers: p50, p90 and p99. Click one for its value.',
    draw }];
};
