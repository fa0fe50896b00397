// Cruise control in all sets at once: the schedule error and the mean view time, by simulated time.

/**
 * @typedef {{ set: string, runs: number, target: number | null, errors: (number | null)[],
 *   viewTimes: (number | null)[], halts: string }} OverlaidSet
 * @typedef {{ name: string, from: number, until: number, faults: number[][], sets: OverlaidSet[] }} OverlaidCondition
 * @typedef {{ conditions: OverlaidCondition[], subject: string | null }} Overlay
 */

/**
 * @param {Overlay} panel
 * @param {Scenario} scenario
 */
kinds.overlay = (panel, scenario) => {
  const left = 52, right = 14, isCrowded = scenario.sets.length > 6;

  /** @param {HTMLElement} host */
  const draw = host => {
    const names = panel.conditions.map(one => one.name), chosen = Math.max(0, names.indexOf(scenario.state.overlay));
    const { name, from, until, faults, sets: all } = panel.conditions[chosen];
    const sets = all.filter(one => !isCrowded || one.set === panel.subject || scenario.shown.includes(one.set));
    const runs = Math.min(...all.map(one => one.runs)), title = host.parentElement?.querySelector('h2');
    title?.append(runs === 1 ? ' (one run)' : ` (averaged over ${runs} runs)`);
    title?.after(selector('Condition', names, chosen, at => { scenario.state.overlay = names[at]; }));
    const room = roomIn(host, ...isCrowded ? setToggles(scenario) : []);
    const legend = legendOf([
      ...sets.map(one => styleKey(described(scenario, one.set + (one.halts && ` (${one.halts})`), room.width - 22),
        `curve ${colourOf(scenario, one.set)}`)),
      styleKey('target', 'target'), ...faults.length > 0 ? [styleKey('fault', 'fault')] : []], room.width);
    const width = isNarrow() ? room.width : room.width / 2;
    const height = isNarrow() ? 220 : Math.max(130, room.height - legend.height);
    const chart = fill(chartOf(room.width, legend.height + height * (isNarrow() ? 2 : 1),
      `Schedule error and mean view time of each set, ${name}.`), { 'data-subject': name }, [legend.group]);
    const targets = sets.flatMap(one => one.target ?? []);
    // A stall's views would flatten the others.
    const usual = sets.flatMap(one => {
      const times = Float64Array.from(one.viewTimes.flatMap(time => time ?? [])).sort();
      return [...times.filter(time => time <= 1.5 * Math.max(...targets, times[times.length >> 2]))];
    });
    [{ label: 'schedule error (s)', lines: sets.map(one => one.errors), levels: [0],
      span: [-1, 1, ...sets.flatMap(one => one.errors.flatMap(error => error ?? []))] },
    { label: 'view time (s)', lines: sets.map(one => one.viewTimes), levels: targets,
      span: [0, ...targets, ...usual] }].forEach(({ label, lines, levels, span }, place) => {
      const x = scaleOf([from, until], left, width - right, 0), y = scaleOf(span, height - axisHeight, 6);
      const [across, down] = isNarrow() ? [0, place * height] : [place * width, 0];
      const points = lines.map(line => line.flatMap((value, i) =>
        value === null ? [] : [{ view: from + (until - from) * i / (line.length - 1), value }]));
      const peak = points.flat().reduce((one, other) => other.value > one.value ? other : one, { view: 0, value: 0 });
      chart.append(shape('g', { transform: `translate(${across} ${legend.height + down})` },
        ...faults.map(([start, end]) => shape('rect',
          { x: x.at(start), y: y.to, width: x.at(end) - x.at(start), height: y.from - y.to, class: 'fault wash' })),
        xAxis(x, y.to, y.from, 'simulated time (s)', width), yAxis(y, x.from, x.to, label),
        shape('path', { class: 'target', d: levels.map(level => `M${x.from} ${y.at(level)}H${x.to}`).join('') }),
        ...sets.map((one, i) => shape('path', { d: lineThrough(points[i], x, y.at),
          class: `curve ${colourOf(scenario, one.set)}` }, shape('title', {}, one.set))),
        ...peak.value > y.high ? [shape('text', { x: Math.min(x.at(peak.view), x.to - 50), y: y.to + 16,
          class: 'halo' }, `↑ ${number(peak.value)} s`)] : [],
        ...readoutOver(x, y, label, sets.map((one, i) => ({ name: one.set, style: colourOf(scenario, one.set),
          valueAt: interpolated(points[i].map(point => [point.view, point.value])) })),
        value => `${number(value)} s`)));
    });
    host.append(chart);
  };

  return [{ title: 'Schedule', heading: 'Schedule error and mean view time', draw,
    hint: 'Below 0 the epoch is ahead of schedule: overshoot. Controller shows single runs.' }];
};
