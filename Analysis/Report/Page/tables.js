// Tables as the reports have them, for what has no picture of its own: one at a time.
kinds.tables = panel => {
  let chosen = 0;

  const draw = host => {
    const table = panel.all[chosen];
    const choice = element('select', { 'aria-label': 'Table' }, ...panel.all.map(one => element('option', {}, one.title)));
    choice.hidden = panel.all.length < 2;
    choice.selectedIndex = chosen;
    choice.addEventListener('change', () => { chosen = choice.selectedIndex; draw(host); host.querySelector('select').focus(); });
    host.replaceChildren(choice, element('table', { class: 'plain' }, ...(choice.hidden ? [element('caption', {}, table.title)] : []),
      element('thead', {}, element('tr', {}, ...table.header.map(text => element('th', { scope: 'col' }, text)))),
      element('tbody', {}, ...table.rows.map(row => element('tr', {}, ...row.map((text, column) =>
        column === 0 ? element('th', { scope: 'row' }, text) : element('td', {}, text)))))),
      element('ul', {}, ...table.notes.map(note => element('li', {}, note))));
  };

  return [{ title: panel.title, hint: '', draw }];
};
