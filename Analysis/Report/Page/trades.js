// What is traded for what: each point is a set, its cross the intervals. The nearer to the corner, the better.
kinds.trades = (panel, scenario) => {
  let across = 0, up = 1;

  // It begins where the sets differ the most.
  const spread = there => {
    const values = panel.points.map(point => point.there[there][up]?.[0]).filter(value => value !== undefined);
    return (Math.max(...values) - Math.min(...values)) / Math.abs(values[0] || 1);
  };
  let there = panel.conditions.reduce((best, _, i) => spread(i) > spread(best) ? i : best, 0);

  const choice = (host, name, texts, at, set) => {
    const made = element('select', { 'aria-label': name }, ...texts.map(text => element('option', {}, text)));
    made.selectedIndex = at;
    made.addEventListener('change', () => { set(made.selectedIndex); draw(host); host.querySelector('[aria-label="' + name + '"]').focus(); });
    return made;
  };

  const points = (width, height) => {
    const shown = panel.points.filter(point => point.there[there][across] && point.there[there][up]);
    const left = 64, right = 170, top = 14, bottom = 40;
    const scale = (metric, from, to) => {
      const ends = shown.flatMap(point => point.there[there][metric]);
      // Sets that count as equal do not stand at two ends.
      const wide = Math.max(0, 2 * (panel.margins[metric] ?? 0) - Math.max(...ends) + Math.min(...ends)) / 2;
      const low = Math.min(...ends) - wide, high = Math.max(...ends) + wide, room = (high - low || Math.abs(high) || 1) * 0.06;
      return { low: low - room, high: high + room, of: value => from + (to - from) * (value - low + room) / (high - low + 2 * room) };
    };
    const x = scale(across, left, width - right), y = scale(up, height - bottom, top);
    const chart = shape('svg', { viewBox: '0 0 ' + width + ' ' + height, role: 'group', 'aria-label': panel.metrics[across] + ' vs ' + panel.metrics[up] });
    // Neighbours never read the same.
    const told = (at, all) => at.toFixed(Math.max(0, Math.ceil(-Math.log10(all[1] - all[0]) - 1e-9))).replace('-', '−');
    for (const at of ticks(x.low, x.high, 5)) chart.append(shape('path', { d: 'M' + x.of(at) + ' ' + top + 'V' + (height - bottom), class: 'grid' }),
      shape('text', { x: x.of(at), y: height - bottom + 20, 'text-anchor': 'middle' }, told(at, ticks(x.low, x.high, 5))));
    for (const at of ticks(y.low, y.high, 5)) chart.append(shape('path', { d: 'M' + left + ' ' + y.of(at) + 'H' + (width - right), class: 'grid' }),
      shape('text', { x: left - 8, y: y.of(at) + 6, 'text-anchor': 'end' }, told(at, ticks(y.low, y.high, 5))));
    // Names go down until they are clear of each other, and up near the edge.
    const names = [];
    let taken = null;
    for (const point of shown.toSorted((one, other) => y.of(one.there[there][up][0]) - y.of(other.there[there][up][0]))) {
      const [[value, low, high], [level, least, most]] = [point.there[there][across], point.there[there][up]];
      const at = x.of(value), on = y.of(level);
      const isFree = line => names.every(name => Math.abs(name.at - at) >= 150 || Math.abs(name.line - line) >= 21);
      let line = on + 6;
      while (!isFree(line)) line += 3;
      if (line > height - bottom) for (line = on + 6; !isFree(line);) line -= 3;
      names.push({ at, line });
      const group = shape('g', { class: 'cell ' + (point.isTaken ? 'taken' : 'other'), role: 'button', tabindex: 0 },
        shape('path', { d: 'M' + x.of(low) + ' ' + on + 'H' + x.of(high) + 'M' + at + ' ' + y.of(least) + 'V' + y.of(most), class: 'lost' }),
        ...(point.isTaken ? [shape('circle', { cx: at, cy: on, r: 14, class: 'ring' })] : []),
        shape('circle', { cx: at, cy: on, r: point.isTaken ? 9 : 7, class: point.isBeaten ? 'none' : 'dot' }),
        ...(Math.abs(line - on) > 12 ? [shape('path', { d: 'M' + at + ' ' + on + 'L' + (at + 19) + ' ' + (line - 6), class: 'grid' })] : []),
        shape('text', { x: at + 20, y: line, class: 'large halo' }, point.set + (point.isTaken ? ' ✓ best' : '')));
      onPress(group, () => tell(point.set + ': ' + point.told, commandOf(scenario, point.set)));
      if (point.isTaken) taken = group; else chart.append(group);
    }
    // Last, so that no other point covers it.
    if (taken) chart.append(taken);
    return chart;
  };

  const draw = host => {
    const head = element('p', { class: 'caption keys' }, choice(host, 'Up', panel.metrics, up, at => { up = at; }), ' vs ',
      choice(host, 'Across', panel.metrics, across, at => { across = at; }), ' in ',
      choice(host, 'Condition', panel.conditions, there, at => { there = at; }));
    host.replaceChildren(head);
    host.append(points(host.clientWidth || 760, (host.clientHeight || 420) - head.offsetHeight - 4));
  };

  return [{ title: 'Trade-offs', hint: 'Each point is a set; bars are 90% confidence intervals. Green ring: recommended. Hollow: beaten or ruled out. Click a point for its values.', draw }];
};
