// Two factors against the share of runs that meet the outcome: the darker, the fewer.
kinds.map = (panel, scenario) => {
  const cell = place => {
    const made = button(() => tell(place.set + ': ' + place.met + ' runs meet the outcome (95% CI ' + place.range + ').',
      commandOf(scenario, place.set)), { class: 'cell' },
      element('b', {}, place.share === null ? 'no run' : Math.round(place.share * 100) + ' %'), element('span', {}, place.median));
    const light = place.share === null ? 100 : 25 + 75 * place.share;
    made.style.background = 'hsl(0 0% ' + light + '%)';
    made.style.color = light < 55 ? '#fff' : '#111';
    return element('td', {}, made);
  };

  const draw = host => host.replaceChildren(element('table', { class: 'map' },
    element('caption', {}, 'Share of runs with ' + panel.outcome + ', and the median of ' + panel.measured),
    element('thead', {}, element('tr', {}, element('th', { scope: 'col' }, panel.yName + ' ↓ ' + panel.xName + ' →'),
      ...panel.xs.map(level => element('th', { scope: 'col' }, level)))),
    element('tbody', {}, ...panel.ys.map((level, y) => element('tr', {}, element('th', { scope: 'row' }, level),
      ...panel.cells.slice(y * panel.xs.length, (y + 1) * panel.xs.length).map(cell))))));

  return [{ title: 'Map', hint: 'Click a cell for the command that repeats it.', draw }];
};
