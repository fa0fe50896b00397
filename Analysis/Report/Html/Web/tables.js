// Plain tables, as in the text reports.

/** @param {{ title: string, all: Table[] }} panel */
kinds.tables = panel => [{
  title: panel.title, hint: '',
  draw: host => host.append(element('div', { class: 'prose' }, ...panel.all.flatMap(tableOf))),
}];

/**
 * A search's proposed values next to the baseline's.
 * @param {{ table: Table, recommended: number | null, badge?: SetBadge | null }} panel
 */
kinds.settings = ({ table, recommended, badge }) => {
  const place = badge ?? { text: '★ recommended', tone: 1 };
  /** @param {number} column */
  const classOf = column => column === recommended && toneOf(place.tone) === 'good' ? 'taken' : '';

  /** @param {HTMLElement} host */
  const draw = host => {
    host.append(element('table', { class: 'settings' },
      element('thead', {}, element('tr', {}, ...table.header.map((text, i) =>
        element('th', { scope: 'col', class: classOf(i) }, text || 'parameter',
          ...(i === recommended ? [element('div', {}, ...badgeOf(place))] : []))))),
      element('tbody', {}, ...table.rows.map(row => element('tr', {}, ...row.map((text, i) =>
        i === 0 ? element('th', { scope: 'row' }, text) : element('td', { class: classOf(i) }, text)))))));
  };

  return [{ title: 'Parameters', heading: table.title, hint: '', draw }];
};
