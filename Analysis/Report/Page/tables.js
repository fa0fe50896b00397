// Plain tables, as in the text reports.

/** @param {{ title: string, all: Table[] }} panel */
kinds.tables = panel => [{
  title: panel.title, hint: '',
  draw: host => host.append(element('div', { class: 'prose' }, ...panel.all.flatMap(tableOf))),
}];

/**
 * A search's proposed values next to the baseline's, with as much advice as fits.
 * @param {{ table: Table, recommended: number | null, badge?: { text: string, tone: number } | null }} panel
 * @param {Scenario} scenario
 */
kinds.settings = ({ table, recommended, badge }, scenario) => {
  const { text: rank, tone } = badge ?? { text: '★ recommended', tone: 1 };
  /** The answer's sets come first; the Details tab has all. @param {string[]} row */
  const shown = row => row.slice(0, 4);
  /** @param {number} column */
  const classOf = column => column === recommended && toneOf(tone) === 'good' ? 'taken' : '';

  /** @param {HTMLElement} host */
  const draw = host => {
    const sentences = scenario.answer.slice(1);
    const advice = element('ul', { class: 'advice' }, ...sentences.map(one => element('li', {}, ...unbroken(one))));
    host.append(element('table', { class: 'settings' },
      element('thead', {}, element('tr', {}, ...shown(table.header).map((text, i) =>
        element('th', { scope: 'col', class: classOf(i) }, text || 'parameter',
          ...(i === recommended ? [element('div', { class: toneOf(tone) }, rank)] : []))))),
      element('tbody', {}, ...table.rows.map(row => element('tr', {}, ...shown(row).map((text, i) =>
        i === 0 ? element('th', { scope: 'row' }, text) : element('td', { class: classOf(i) }, text)))))), advice);
    const more = detailsLink('');
    while (host.scrollHeight > host.clientHeight && advice.lastElementChild) {
      advice.lastElementChild.remove();
      more.textContent = `${sentences.length - advice.childElementCount} more`;
      host.append(more);
    }
  };

  return [{ title: 'Parameters', heading: table.title, hint: '', draw }];
};
