// All metrics: each set's value, and its difference from the baseline in equivalence margins.

/**
 * @typedef {{ value: string, text: string, label: string, claim: string, place: (number | null)[] | null }} MarginCell
 * @typedef {{ name: string, called: string, meaning: string, equal: string, baseline: string,
 *   cells: MarginCell[] }} MarginRow
 */

/**
 * @param {{ baseline: string, sets: string[], rows: MarginRow[] }} panel
 * @param {Scenario} scenario
 */
kinds.margins = (panel, scenario) => {
  const isLone = panel.sets[0] === panel.baseline, isMany = panel.sets.length > 2;

  /**
   * An interval on a scale of ±5 equivalence margins. An arrow marks values beyond; open ends reach the edge.
   * @param {(number | null)[]} place
   */
  const bar = ([low, value, high]) => {
    /** @param {number} margins */
    const at = margins => 45 + Math.max(-40, Math.min(40, margins * 8));
    const middle = value ?? 0;
    return shape('svg', { viewBox: '0 0 90 16', 'aria-hidden': 'true' },
      shape('rect', { x: 37, width: 16, height: 16, class: 'zone' }), shape('path', { d: 'M45 0v16', class: 'zero' }),
      shape('path', { d: `M${low === null ? 0 : at(low)} 8H${high === null ? 90 : at(high)}`, class: 'whisker' }),
      Math.abs(middle) <= 5 ? marker(1, at(middle), 8, false, 4)
        : shape('path', { d: middle < 0 ? 'M2 8l10 -6v12z' : 'M88 8l-10 -6v12z', class: 'dot' }));
  };

  /**
   * @param {MarginRow} row
   * @param {string} set
   */
  const cellOf = (row, set) => {
    const cell = row.cells[panel.sets.indexOf(set)], isBaseline = set === panel.baseline;
    const tone = cell?.claim === 'better' ? 'good' : cell?.claim === 'worse' ? 'worse' : 'soft';
    return element('td', {}, button(() => tell(`${row.name}: ${row.meaning} ${row.equal}.`, commandOf(scenario, set)),
      { class: 'cell' }, element('b', {}, isBaseline ? row.baseline : cell.value), ...(isBaseline ? [] : [
        cell.place ? bar(cell.place) : ' ',
        element('span', { class: tone }, cell.claim === 'identical' ? cell.label : `${cell.text} ${cell.label}`)])));
  };

  /**
   * @param {string} set
   * @param {string} scope
   */
  const headOf = (set, scope) => element('th', { scope }, described(scenario, set), ...(scenario.places ?? [])
    .filter(place => place.set === set)
    .flatMap(place => [' ', element('span', { class: 'badge' }, ...badgeOf(place))]));

  /** @param {HTMLElement} host */
  const draw = host => {
    const sets = [...new Set([panel.baseline, ...panel.sets])];
    if (!isMany) {
      host.append(element('table', { class: 'metrics' },
        element('thead', {}, element('tr', {}, element('th', { scope: 'col' }, 'metric'),
          ...sets.map(set => headOf(set, 'col')))),
        element('tbody', {}, ...panel.rows.map(row => element('tr', {}, element('th', { scope: 'row' }, row.called),
          ...sets.map(set => cellOf(row, set)))))));
      return;
    }
    const at = Math.max(0, panel.rows.findIndex(row => row.name === scenario.state.metric));
    const ranked = [...new Set([...(scenario.places ?? []).map(place => place.set), ...sets])];
    host.append(selector('Metric', panel.rows.map(row => row.called), at, next => {
      scenario.state.metric = panel.rows[next].name;
    }), element('table', { class: 'metrics' }, element('tbody', {}, ...ranked.filter(set => sets.includes(set))
      .map(set => element('tr', {}, headOf(set, 'row'), cellOf(panel.rows[at], set))))));
  };

  return [{
    title: 'All metrics', draw,
    heading: isLone ? 'Medians in the base case'
      : `Medians in the base case, and the paired change from ${panel.baseline} (90% CI; grey: equivalence margin)`,
    hint: 'Click a value for the definition of its metric.',
  }];
};
