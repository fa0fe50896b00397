// The node timeline of one run: epoch phases, waves and stalls, then which node ran which software when.

/** @param {Run} run @returns {Key[]} */
const timelineKeys = run => {
  /** @param {(one: Process) => boolean} test */
  const some = test => run.all.some(node => node.processes.some(test));
  /** @param {string} name @returns {Key['symbol']} */
  const box = name => (x, y) => shape('rect', { x: x - 8, y: y - 6, width: 16, height: 12, class: name });
  /** @type {[boolean, string, Key['symbol']][]} */
  const keys = [
    [true, 'offline', box('none')],
    [run.all.some(node => node.states?.some(state => state[1] & outsideFlags)), 'not a member',
      (x, y) => shape('g', {}, box('old')(x, y), box('faded')(x, y))],
    [run.layers.some(layer => layer.still.length > 0), 'stall', box('still')],
    [run.layers.some(layer => layer.paused.length > 0), 'planned pause', box('period')],
    [run.layers.some(layer => layer.out.length > 0), 'slow', box('out')],
    [Boolean(run.events?.divergences.length), 'first wrong block', (x, y) => firstWrongSign(x, y, 7)],
    [some(one => one.wrong.length > 0), 'incorrect results', (x, y) => stripes(x - 8, y - 6, 16, 12)],
    [some(one => one.found.length > 0), 'detected', (cx, cy) => shape('circle', { cx, cy, r: 4, class: 'found' })],
    [some(one => one.ended === 'outdated'), 'version stop', (x, y) => endSign('outdated', x, y)[0]],
    [some(one => ['crash', 'failure'].includes(one.ended)), 'crash', (x, y) => endSign('crash', x, y)[0]],
  ];
  return [...run.images.map((text, i) =>
    /** @type {Key} */ ({ text, symbol: (x, y) => shaded(run, i, box('')(x, y)) })),
    ...keys.filter(([isUsed]) => isUsed).map(([, text, symbol]) => ({ text, symbol }))];
};

/**
 * Vertical event lines, labelled where space allows.
 * @param {Run} run
 * @param {number | undefined} windowEnd
 * @param {Scale} x
 * @param {number} top
 * @param {number} bottom
 */
const timelineEvents = (run, windowEnd, x, top, bottom) => {
  const events = [
    ...run.changes.map(change =>
      ({ at: change.passed, text: `new rules at height ${change.height}`, kind: 'change' })),
    ...(run.events?.switchovers ?? []).map(at => ({ at, text: 'switchover', kind: 'switchover' })),
    ...run.changes.map(change => ({ at: change.announced, text: 'announced', kind: 'change' })),
    { at: windowEnd !== undefined && windowEnd < 0.98 * run.seconds ? windowEnd : null, text: 'window ends',
      kind: 'zero' },
  ];
  /** @type {number[][]} */
  const taken = [];
  return events.flatMap(({ at, text, kind }) => {
    if (at === null) return [];
    const wide = widthOf(text, 12), here = x.at(at);
    const free = [Math.min(x.to - wide, here - wide / 2), here - wide - 4, here + 4].filter(one =>
      one >= 0 && one + wide <= x.to && taken.every(([start, end]) => one > end + 6 || one + wide < start - 6));
    const others = events.flatMap(other => other.at === null || other.text === text ? [] : [x.at(other.at)]);
    const from = free.find(one => others.every(other => other < one || other > one + wide)) ?? free.at(0);
    if (from !== undefined) taken.push([from, from + wide]);
    return [shape('path', { d: `M${here} ${top - 3}V${bottom}`, class: kind }, shape('title', {}, text)),
      ...(from === undefined ? [] : [shape('text', { x: from, y: top - 6, class: 'label small' }, text)])];
  });
};

/**
 * @param {HTMLElement} host
 * @param {Scenario} scenario
 * @param {Run} run
 * @param {number} seconds The length of the time axis.
 * @param {() => number} now The cursor's time.
 * @param {(at: number) => void} seek Moves the cursor.
 * @returns {(at: number) => void} Draws the cursor.
 */
const drawTimeline = (host, scenario, run, seconds, now, seek) => {
  const state = timelineState(scenario), gap = 2, head = 14, foot = 20;
  const width = host.clientWidth;
  // Below the nodes, their legend already has the images.
  const legend = legendOf(timelineKeys(run).slice(state.only ? 0 : run.images.length), width);
  const rows = timelineRows(run, state.divergence?.node, scenario.divergences?.withholdsStalls ?? false);
  const top = head + 2, left = Math.max(126, ...rows.map(row => 10 + widthOf(row.label, 12, row.isNamed)));
  let bottom = top;
  const placed = rows.map(row => {
    const y = bottom + (row.isFirst ? gap : 0);
    bottom = y + row.tall;
    return { ...row, y };
  });
  const x = scaleOf([0, seconds], left, width - 14, 0);
  const chart = fill(chartOf(width, Math.floor(bottom + foot + legend.height - 3), 'Nodes over time. '
    + 'Up and down arrows choose a row, left and right a time.'), { tabindex: 0, role: 'application' }, []);
  chart.dataset.subject = `${run.set}, seed ${run.seed}`;
  const cursor = shape('path', { class: 'now' }), chosen = shape('rect', { class: 'chosen' });
  const drawn = placed.flatMap(row => row.draw(x, row.y, row.tall));
  chart.append(fill(legend.group, { transform: `translate(0 ${bottom + foot})` }, []), chosen,
    xAxis(x, top, bottom, '', width),
    shape('text', { x: left - 12, y: bottom + 14, 'text-anchor': 'end', class: 'axis-label small' },
      'simulated time (s)'),
    ...placed.filter(row => row.label).map(row => shape('text', { x: left - 8, 'text-anchor': 'end',
      y: row.node && !row.isNamed ? row.y + 10 : row.y + row.tall / 2 + 4, class: row.isNamed ? 'small bad' : 'small' },
    row.label)),
    ...drawn.filter(one => one.tagName !== 'text'),
    ...timelineEvents(run, scenario.divergences?.until, x, top, bottom),
    // Lines pass behind the labels.
    cursor, ...drawn.filter(one => one.tagName === 'text'));
  host.append(chart);

  /**
   * @param {number} index
   * @param {number} at
   */
  const explain = (index, at) => {
    const row = placed[Math.max(0, Math.min(placed.length - 1, index))];
    state.row = row.key;
    seek(at);
    tell(row.say(Math.min(run.seconds, now())), runCommand(scenario, run, row.node));
  };
  chart.addEventListener('click', event => {
    const box = chart.getBoundingClientRect();
    explain(placed.findLastIndex(row => row.y <= event.clientY - box.top),
      (event.clientX - box.left - x.from) / (x.to - x.from) * seconds);
  });
  chart.addEventListener('keydown', event => {
    const step = { ArrowRight: [0, 1], ArrowLeft: [0, -1], ArrowDown: [1, 0], ArrowUp: [-1, 0],
      Enter: [0, 0] }[event.key];
    if (!step) return;
    event.preventDefault();
    explain(placed.findIndex(row => row.key === state.row) + step[0], now() + step[1] * seconds / 50);
  });
  return at => {
    const row = placed.find(one => one.key === state.row);
    fill(chosen, { x: 0, y: row?.y ?? 0, width, height: row?.tall ?? 0 }, []);
    fill(cursor, { d: `M${x.at(at)} ${top - 2}V${bottom + 2}` }, []);
  };
};
