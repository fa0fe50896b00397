// Metrics by what they mean: differences to the baseline, in units of what counts as equal (the grey field).
kinds.margins = (panel, scenario) => {
  const signs = { better: '▲△', worse: '▼▽', differs: '◆◇', equivalent: '==', identical: '==' };
  const isLone = panel.sets[0] === panel.baseline, isMany = panel.sets.length > 2;
  const where = scenario.pictures.some(one => one.conditions?.length > 1) ? ', base case' : '';
  let all = false, metric = 0;

  /** Five margins to either side; an arrow stands for what lies beyond, and an open end leaves the picture. */
  const bar = place => {
    const at = margins => 45 + Math.max(-40, Math.min(40, margins * 8));
    const mark = Math.abs(place[1]) <= 5 ? shape('circle', { cx: at(place[1]), cy: 8, r: 5 })
      : shape('path', { d: place[1] < 0 ? 'M2 8l10 -6v12z' : 'M88 8l-10 -6v12z' });
    return shape('svg', { viewBox: '0 0 90 16', 'aria-hidden': 'true' },
      shape('rect', { x: 37, width: 16, height: 16, class: 'equal' }),
      shape('line', { x1: 45, x2: 45, y1: 0, y2: 16, class: 'middle' }),
      shape('line', { x1: place[0] === null ? 0 : at(place[0]), x2: place[2] === null ? 90 : at(place[2]), y1: 8, y2: 8, class: 'range' }),
      mark);
  };

  const cell = (row, i) => {
    const { claim, isOfMostRuns, label, text, place } = row.cells[i];
    const said = [signs[claim]?.[isOfMostRuns ? 1 : 0] ?? '', claim === 'identical' ? '' : text, label].join(' ').trim();
    return element('td', {}, button(() => tell(row.name + ': ' + row.meaning + ' ' + row.equal + '.', commandOf(scenario, panel.sets[i])),
      { class: 'cell' }, ...(place ? [bar(place)] : []), element('span', { class: claim }, said)));
  };

  const lines = row => isLone
    ? [element('tr', {}, element('th', { scope: 'row' }, row.called), cell(row, 0))]
    : [element('tr', { class: 'called' }, element('th', { scope: 'rowgroup', colspan: panel.sets.length }, row.called)),
      element('tr', {}, ...row.cells.map((_, i) => cell(row, i)))];

  /** Sets side by side, metric by metric. */
  const few = host => {
    const rows = all ? panel.rows : panel.rows.slice(0, panel.shown);
    const heads = panel.sets.map(set => element('th', { scope: 'col', class: colourOf(scenario, set) }, set));
    host.replaceChildren(element('table', { class: isLone ? 'lone' : 'few' },
      ...(isLone ? [] : [element('caption', {}, 'Difference vs ' + panel.baseline + where)]),
      element('thead', {}, element('tr', {}, ...(isLone ? [element('th', { scope: 'col' }, 'metric')] : []), ...heads)),
      ...rows.map(row => element('tbody', {}, ...lines(row)))));
    const more = button(() => { all = !all; draw(host); }, {}, all ? 'Headline metrics only' : 'All ' + panel.rows.length + ' metrics');
    host.append(more);
    // Of the main ones as many as there is room for.
    const shown = [...host.querySelectorAll('tbody')];
    while (!all && shown.length > 1 && host.scrollHeight > host.clientHeight) shown.pop().remove();
    more.hidden = !all && shown.length === panel.rows.length;
  };

  /** One metric, a line per set, the lowest first. A click on a name puts the set into the pictures, or takes it out. */
  const many = host => {
    const row = panel.rows[metric], order = panel.sets.map((_, i) => i);
    const valueOf = i => row.cells[i].place?.[1] ?? Infinity;
    const toggle = set => {
      scenario.shown = scenario.shown.includes(set) ? scenario.shown.filter(one => one !== set)
        : [...scenario.shown.slice(0, mostLanes - 1), set];
      draw(host);
      redraw();
    };
    const choice = element('select', { 'aria-label': 'Metric' }, ...panel.rows.map(one => element('option', {}, one.called)));
    choice.selectedIndex = metric;
    choice.addEventListener('change', () => { metric = choice.selectedIndex; draw(host); host.querySelector('select').focus(); });
    host.replaceChildren(choice, element('table', { class: 'many' },
      element('caption', {}, 'Difference vs ' + panel.baseline + where + '. Click a set to plot it.'),
      element('tbody', {}, ...order.sort((a, b) => valueOf(a) - valueOf(b)).map(i => element('tr', {},
        element('th', { scope: 'row' }, button(() => toggle(panel.sets[i]),
          { class: 'cell ' + colourOf(scenario, panel.sets[i]), 'aria-pressed': scenario.shown.includes(panel.sets[i]) }, panel.sets[i])),
        cell(row, i))))));
  };

  const draw = host => isMany ? many(host) : few(host);

  return [{ title: 'Metrics', hint: '', draw }];
};
