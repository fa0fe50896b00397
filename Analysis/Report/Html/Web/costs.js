// Sets under conditions. Few sets are bars that a whole room can read; many are a table of what each condition adds.
kinds.costs = (panel, scenario) => {
  const names = panel.conditions.map(conditionName);

  const act = (set, i) => {
    const there = set.there[i], name = panel.conditions[i] === 'calm' || i === 0 ? panel.scenario : panel.scenario + '@' + panel.conditions[i];
    tell(set.set + ', ' + names[i] + ': ' + there.text
      + (there.cost === '' ? '' : ', ' + there.cost + ' vs ' + names[0] + (there.mayBeChance ? ', not significant' : ''))
      + (set.limits === null ? '' : '. Limits: ' + set.limits) + '.', commandOf({ ...scenario, name }, set.set));
  };

  /** A group per condition, a bar per set. The line: from the best to the worst with other assumptions. */
  const bars = (host, by, height) => {
    const width = host.clientWidth || 760, shown = by.sets, groups = panel.conditions.length;
    const each = height / (groups * (shown.length + 0.9)), tall = Math.max(24, Math.min(each, 40)), size = 14;
    const bottom = tall * groups * (shown.length + 0.9);
    height = bottom + axisHeight;
    const longest = texts => Math.max(...texts.map(text => text.length)) * size * 0.72;
    const left = Math.min(width * 0.4, longest(shown.map(set => set.set)) + 14), right = longest(shown.flatMap(set => set.there.map(there => there.text))) + 16;
    const most = Math.max(...shown.flatMap(set => set.there.flatMap(there => [there.value ?? 0, ...(there.range ?? [])]))) || 1;
    const x = value => left + (width - left - right) * Math.max(0, value) / most;
    const chart = shape('svg', { class: 'chart', width, height, viewBox: '0 0 ' + width + ' ' + height, role: 'group', 'aria-label': by.metric + ', by condition' });
    chart.append(xAxis(scaleOf([0, most], left, width - right, 0), 0, bottom, by.metric + ' (' + by.unit + ')', width));
    names.forEach((condition, i) => {
      const top = i * tall * (shown.length + 0.9);
      if (groups > 1) chart.append(shape('text', { x: 0, y: top + tall * 0.68, class: 'head halo' }, condition));
      shown.forEach((set, k) => {
        const there = set.there[i], y = top + tall * (k + (groups > 1 ? 0.9 : 0)), middle = y + tall / 2, end = x(there.value ?? 0);
        const [low, high] = there.range ?? [there.value, there.value];
        const group = shape('g', { class: 'cell ' + colourOf(scenario, set.set), role: 'button', tabindex: 0 },
          shape('rect', { x: 0, y, width, height: tall, class: 'field' }),
          fitted({ x: left - 10, y: middle + size * 0.35, 'text-anchor': 'end', class: 'large' }, set.set, left - 10, size, true),
          shape('rect', { x: left, y: y + tall * 0.14, width: end - left, height: tall * 0.72, class: 'bar' }),
          ...(there.range ? [shape('path', { d: 'M' + x(low) + ' ' + middle + 'H' + x(high) + 'm0 ' + -tall * 0.2 + 'v' + tall * 0.4, class: 'reached' })] : []),
          shape('text', { x: Math.max(end, x(high ?? 0)) + 8, y: middle + size * 0.35, class: 'large' }, there.text));
        onPress(group, () => act(set, i));
        chart.append(group);
      });
    });
    return chart;
  };

  /** What fits into the narrowest cell, so that no figure runs over its own. */
  const table = (host, by) => {
    const hasLimits = by.sets.some(set => set.limits !== null), columns = 1 + panel.conditions.length + (hasLimits ? 1 : 0);
    const textOf = (there, i) => i === 0 ? there.text : there.cost === '' ? '-' : there.mayBeChance ? '(' + there.cost + ')' : there.cost;
    const longest = Math.max(...by.sets.flatMap(set => set.there.map((there, i) => textOf(there, i).length)));
    const size = Math.max(11, Math.min(16, ((host.clientWidth || 760) / columns - 10) / longest / 0.66));
    const cell = (set, there, i) => {
      const made = button(() => act(set, i), { class: 'cell' }, element('b', {}, textOf(there, i)));
      made.style.fontSize = size + 'px';
      made.style.background = 'color-mix(in srgb, var(--warn) ' + Math.round(45 * there.share) + '%, var(--card))';
      return element('td', {}, made);
    };
    return element('table', { class: 'map small' },
      element('thead', {}, element('tr', {}, ...['set', ...names, ...(hasLimits ? ['limits'] : [])].map(text => element('th', { scope: 'col' }, text)))),
      element('tbody', {}, ...by.sets.map(set => element('tr', {}, element('th', { scope: 'row' }, described(scenario, set.set)),
        ...set.there.map((there, i) => cell(set, there, i)), ...(hasLimits ? [element('td', {}, set.limits)] : [])))));
  };

  const draw = host => {
    const chosen = Math.min(scenario.state.costs ?? 0, panel.metrics.length - 1);
    const by = panel.metrics[chosen], isFew = by.sets.length <= mostLanes && by.sets.every(set => set.limits === null);
    const choice = selector('Metric', panel.metrics.map(one => one.metric), chosen, at => { scenario.state.costs = at; });
    const unit = by.unit === 's' ? '' : ', ' + by.unit, isVaried = by.sets.some(set => set.there.some(there => there.range));
    const head = element('p', { class: 'soft' }, ...(panel.metrics.length > 1 ? [choice, unit] : [by.metric + unit]),
      isFew ? (isVaried ? '; whisker: range over model variants' : '')
        : panel.conditions.length > 1 ? ': ' + names[0] + ', then the change under each condition (in parentheses: not significant)' : '');
    const { height } = roomIn(host, head);
    host.append(isFew ? bars(host, by, height - axisHeight) : table(host, by));
  };

  return [{ title: 'Conditions', heading: 'The impact of each condition', hint: 'Click a value for the command that reproduces it.', draw }];
};
