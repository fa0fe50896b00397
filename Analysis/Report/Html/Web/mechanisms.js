// Upgrade mechanisms as the columns of a table. A cell opens the run that shows it.

/**
 * @typedef {{ text: string, tone: number, story: string,
 *   run: { set: string, seed: number, node: string | null } | null }} MechanismCell
 */

/**
 * @param {{ title: string, heading: string, columns: string[],
 *   rows: { label: string, meaning: string, cells: MechanismCell[] }[] }} panel
 * @param {Scenario} scenario
 */
kinds.mechanisms = ({ title, heading, columns, rows }, scenario) => {
  /** @param {MechanismCell} cell @param {string} label */
  const cellOf = ({ text, tone, run, story }, label) => {
    const open = () => {
      if (!run) return;
      openRun(scenario, run);
      tell(story, commandOf(scenario, run.set, 'replay', run.seed, null, run.node));
    };
    return element('td', { class: toneOf(tone) },
      run ? button(open, { class: 'cell', 'aria-label': `${label}: ${text}. Open its run` }, text) : text);
  };

  /** @param {HTMLElement} host */
  const draw = host => host.append(element('table', { class: 'mechanisms' },
    element('thead', {}, element('tr', {}, element('td', {}),
      ...columns.map(name => element('th', { scope: 'col' }, name)))),
    element('tbody', {}, ...rows.map(({ label, meaning, cells }) => element('tr', {},
      element('th', { scope: 'row' }, label, ' ', element('span', { class: 'soft' }, meaning)),
      ...cells.map((cell, i) => cellOf(cell, `${columns[i]}, ${label}`)))))));

  return [{ title, heading, hint: 'Click a cell for a run that shows it.', draw }];
};
