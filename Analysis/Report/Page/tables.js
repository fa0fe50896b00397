// Tables as the other reports have them.

/** @param {{ title: string, all: Table[] }} panel */
kinds.tables = panel => [{
  title: panel.title, hint: '',
  draw: host => host.append(element('div', { class: 'prose' }, ...panel.all.flatMap(tableOf))),
}];

/**
 * The values that a search proposes, beside today's.
 * @param {{ table: Table, recommended: number | null, flags: string | null }} panel
 */
kinds.settings = ({ table, recommended, flags }) => {
  /** The sets that the answer is about come first; the tab of details has all. @param {string[]} row */
  const shown = row => row.slice(0, 4);
  /** @param {number} column */
  const classOf = column => column === recommended ? 'taken' : '';
  return [{
    title: 'Parameters', heading: table.title, hint: '',
    draw: host => host.append(element('table', { class: 'settings' },
      element('thead', {}, element('tr', {}, ...shown(table.header).map((text, i) =>
        element('th', { scope: 'col', class: classOf(i) }, text || 'parameter',
          ...(i === recommended ? [element('div', { class: 'good' }, '★ recommended')] : []))))),
      element('tbody', {}, ...table.rows.map(row => element('tr', {}, ...shown(row).map((text, i) =>
        i === 0 ? element('th', { scope: 'row' }, text) : element('td', { class: classOf(i) }, text)))))),
    ...(flags ? [element('p', {}, element('code', {}, flags))] : [])),
  }];
};
