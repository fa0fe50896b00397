// The way of transactions from submission to seal: per set and stage when half of them are there (the mark), and when
// the second to the ninth tenth (the bar).
kinds.journey = (panel, scenario) => {
  const left = 84, right = 56, bottom = 38, head = 22;

  const draw = host => {
    const { width, height } = roomIn(host, ...setToggles(scenario));
    const sets = panel.sets.filter(set => scenario.shown.includes(set.set));
    const most = 1.02 * Math.max(...sets.flatMap(set => set.times.flatMap(times => times.slice(0, 3))));
    const x = time => left + (width - left - right) * time / most;
    const each = (height - bottom) / sets.length, row = (each - head) / panel.stages.length;
    const chart = shape('svg', { class: 'chart', width, height, viewBox: '0 0 ' + width + ' ' + height, role: 'group', 'aria-label': 'Transaction latency from submission, by parameter set' });
    for (const time of ticks(0, most, Math.min(7, width / 70)))
      chart.append(shape('line', { x1: x(time), x2: x(time), y1: head, y2: height - bottom, class: 'grid' }),
        shape('text', { x: x(time), y: height - 23, 'text-anchor': 'middle' }, tickText(time)));
    chart.append(shape('text', { x: (left + width - right) / 2, y: height - 6, 'text-anchor': 'middle', class: 'axis-label' }, 'time since submission (s)'));
    sets.forEach((set, i) => {
      const reached = panel.stages.map((stage, k) => stage + (set.times[k][1] === null ? ' not measured' : ' after ' + number(set.times[k][1]) + ' s'));
      const act = () => tell(set.set + ', median latency: ' + reached.join(', ') + '.', commandOf(scenario, set.set));
      const group = shape('g', { class: 'cell ' + colourOf(scenario, set.set), role: 'button', tabindex: 0 },
        shape('rect', { x: 0, y: i * each, width, height: each, class: 'field' }),
        shape('text', { x: 0, y: i * each + 15, class: 'name' }, set.set));
      panel.stages.forEach((stage, k) => {
        const [low, middle, high] = set.times[k], y = i * each + head + row * (k + 0.5);
        group.append(shape('text', { x: left - 10, y: y + 5, 'text-anchor': 'end', class: 'label' }, stage));
        if (middle === null) return;
        group.append(shape('line', { x1: x(low), x2: x(high), y1: y, y2: y, class: 'reach' }),
          shape('line', { x1: x(middle), x2: x(middle), y1: y - 9, y2: y + 9, class: 'half' }),
          shape('text', { x: x(high) + 8, y: y + 5, class: 'strong' }, number(middle) + ' s'));
      });
      onPress(group, act);
      chart.append(group);
    });
    host.append(chart);
  };

  return [{ title: 'Transactions', heading: 'Transactions in the base case: median, and p10 to p90', hint: 'Click a set for the command that repeats it.', draw }];
};
