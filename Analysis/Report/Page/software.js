// Who ran which software when: a line per node, or a band for many that are alike, and the software is the shade. Above
// them what was out of normal. Nodes that came to something wrong or failed stand apart, with their names.
kinds.software = (panel, scenario) => {
  const left = 165, right = 12, bottom = 26, head = 22, strip = 34, letter = 10.4, apart = 20, gap = 7, most = 12, mostApart = 5;
  const roles = ['consensus', 'collection', 'execution', 'verification', 'access'];
  const causes = {
    fault: 'stopped by an injected fault', plan: 'stopped by its operator', crash: 'crashed',
    failure: 'exited on an error', outdated: 'exited because its software does not support the required version',
  };
  const finders = {
    checker: 'state differs from the seal', 'state-mismatch': 'protocol state mismatch',
    'chunk-fault': 'chunk fault', suppressor: 'conflicting seals',
  };
  const time = value => (value < 60 ? number(value) : Math.round(value).toLocaleString('en')) + ' s';
  let place = panel.runs[0].place, cursor = 0, current = 0, isAsked = false;

  const shadeOf = (run, image) => 'hsl(206 62% ' + (82 - 54 * image / Math.max(1, run.images.length - 1)) + '%)';
  const isApart = node => node.processes.some(one => one.wrong.length > 0 || ['crash', 'failure'].includes(one.ended));
  const processAt = (node, at) => node.processes.findLast(one => one.from <= at);
  const isUp = (one, at) => one !== undefined && (one.until === null || at < one.until);
  const total = (run, times) => times.reduce((sum, [from, until]) => sum + (until ?? run.seconds) - from, 0);

  const sayBriefly = (run, layer) => (layer.still.length > 0 ? time(total(run, layer.still)) + ' stall, ' : '')
    + (layer.out.at(-1)[1] === null ? 'not recovered' : 'recovered in ' + time(total(run, layer.out)));

  const sayLeast = (run, layer) => layer.still.length > 0 ? time(total(run, layer.still)) + ' stall' : time(total(run, layer.out)) + ' slow';

  const sayLayer = (run, layer) => layer.out.length === 0 ? 'normal'
    : (layer.still.length > 0 ? 'stalled for ' + time(total(run, layer.still)) : 'slow') + ', '
      + (layer.out.at(-1)[1] === null ? 'not recovered by the end' : 'recovered in ' + time(total(run, layer.out)));

  const sayNode = (run, node, at) => {
    const one = processAt(node, at);
    if (one === undefined) return 'not started yet.';
    if (!isUp(one, at)) return 'offline since ' + time(one.until) + ': ' + causes[one.ended] + '.';
    const wrong = one.wrong.map(([first, last, from]) =>
      'Incorrect results for ' + (first === last ? 'block ' + first : 'blocks ' + first + ' to ' + last) + ' from ' + time(from) + '. ').join('');
    const found = one.found.map(finding => 'Detected at ' + time(finding.at) + ' by '
      + (finding.node === node.name ? 'itself' : finding.node) + ' (' + finders[finding.by] + '). ').join('');
    return 'runs ' + run.images[one.image] + ' since ' + time(one.from) + (one.came === '' ? '' : ' (' + one.came + ')') + '. '
      + wrong + (one.wrong.length > 0 && one.found.length === 0 ? 'Not detected by the end of the run.' : found);
  };

  const sayMany = (run, nodes, at) => {
    const up = nodes.map(node => processAt(node, at)).filter(one => isUp(one, at));
    return [...run.images.map((image, i) => [up.filter(one => one.image === i).length, 'running ' + image]), [nodes.length - up.length, 'offline']]
      .filter(([count]) => count > 0).map(([count, what]) => count + ' ' + what).join(', ') + '.';
  };

  /** The rows from top to bottom, as high as the picture allows. */
  const rowsOf = (run, height) => {
    const groups = roles.map(role => run.all.filter(node => node.role === role)).filter(nodes => nodes.length > 0).map(nodes => {
      const odd = nodes.filter(isApart), alone = odd.length > mostApart ? [] : odd;
      return { role: nodes[0].role, alone, alike: nodes.filter(node => !alone.includes(node)) };
    });
    const lines = groups.filter(group => group.alike.length <= most), bands = groups.length - lines.length;
    const room = height - head - bottom - run.layers.length * strip
      - groups.reduce((sum, group) => sum + gap + apart * group.alone.length, 0) - 38 * bands;
    const line = Math.max(5, Math.min(15, room / Math.max(1, lines.reduce((sum, group) => sum + group.alike.length, 0))));
    const band = Math.max(38, Math.min(70, 38 + (room - lines.reduce((sum, group) => sum + group.alike.length * line, 0)) / Math.max(1, bands)));
    let y = head;
    const row = (tall, what) => { y += tall; return { y: y - tall, tall, ...what }; };
    const rows = run.layers.map(layer => row(strip, { label: layer.name, layer }));
    for (const { role, alike, alone } of groups) {
      y += gap;
      if (alike.length > most) rows.push(row(band, { label: role + ' ×' + alike.length, many: alike }));
      else alike.forEach((node, i) =>
        rows.push(row(Math.max(line, 18 / alike.length), { label: i === 0 ? role + ' ×' + alike.length : '', node })));
      alone.forEach(node => rows.push(row(apart, { label: node.name, node })));
    }
    return rows;
  };

  const drawLayer = (run, row, x) => {
    const rect = (times, name) => times.map(([from, until]) => shape('rect',
      { x: x(from), y: row.y + 3, width: Math.max(1, x(until ?? run.seconds) - x(from)), height: row.tall - 6, class: name }));
    // The text stands beside the longest outage, or as near to it as there is room; on it if there is none.
    const out = row.layer.out.map(([from, until]) => [from, until ?? run.seconds]);
    const longest = out.reduce((best, [from, until], i) => until - from > out[best][1] - out[best][0] ? i : best, 0);
    const gaps = [...out, [run.seconds]].map(([until], i) => ({ from: i === 0 ? 0 : out[i - 1][1], until, far: Math.abs(i - longest - 0.6), isAfter: i > longest }))
      .toSorted((one, other) => one.far - other.far);
    const gapFor = text => gaps.find(gap => x(gap.until) - x(gap.from) > letter * text.length + 6);
    const texts = [sayLayer, ...(out.length > 0 ? [sayBriefly, sayLeast] : [])].map(say => say(run, row.layer));
    const text = texts.find(gapFor) ?? texts.at(-1), gap = gapFor(text);
    const [at, anchor] = !gap ? [Math.max(x(0), Math.min(x(out[longest][0]) + 6, x(run.seconds) - letter * text.length)), 'start'] : gap.isAfter || out.length === 0 ? [x(gap.from) + 6, 'start'] : [x(gap.until) - 6, 'end'];
    return [shape('line', { x1: x(0), x2: x(run.seconds), y1: row.y + row.tall / 2, y2: row.y + row.tall / 2, class: 'grid' }),
      ...rect(row.layer.out, 'out'), ...rect(row.layer.still, 'still'),
      shape('text', { x: at, y: row.y + row.tall / 2 + 7, class: gap ? 'say halo' : 'halo on', 'text-anchor': anchor }, text)];
  };

  const drawNode = (run, row, x) => row.node.processes.flatMap(one => {
    const end = one.until ?? run.seconds, works = row.node.role === 'execution' ? Math.min(one.works ?? end, end) : one.from;
    const middle = row.y + row.tall / 2, size = Math.min(5, row.tall / 2), tall = row.tall - 2, fill = shadeOf(run, one.image);
    const bar = (from, until, height) => shape('rect', { x: x(from), y: middle - height / 2, width: Math.max(0.5, x(until) - x(from)), height, fill });
    const hatch = ([, , from, until]) => {
      const start = x(from), width = Math.max(3, x(until) - start);
      return [shape('rect', { x: start, y: row.y + 1, width, height: tall, fill: '#fff' }),
        shape('path', { class: 'wrong', d: Array.from({ length: Math.ceil(width / 4) }, (_, i) => 'M' + (start + 1 + 4 * i).toFixed(1) + ' ' + row.y + 'v' + row.tall).join('') })];
    };
    const sign = one.ended === 'outdated' ? 'M' + (x(end) - size) + ' ' + (middle - size) + 'h' + 2 * size + 'l' + -size + ' ' + 2 * size + 'z'
      : ['crash', 'failure'].includes(one.ended) ? 'M' + (x(end) - size) + ' ' + (middle - size) + 'l' + 2 * size + ' ' + 2 * size + 'm0 ' + -2 * size + 'l' + -2 * size + ' ' + 2 * size
      : '';
    return [bar(one.from, works, tall / 3), bar(works, end, tall), ...one.wrong.flatMap(hatch),
      ...(sign === '' ? [] : [shape('path', { d: sign, class: 'sign' })]),
      ...one.found.map(finding => shape('circle', { cx: x(finding.at), cy: middle, r: size, class: 'found' }))];
  });

  /** How many nodes run what, stacked: the newest software at the bottom, and white for those that are down. */
  const drawMany = (run, row, x) => {
    const columns = Math.ceil((x(run.seconds) - x(0)) / 2), each = run.seconds / columns, one = (row.tall - 2) / row.many.length;
    const counts = Array.from({ length: columns }, (_, i) => {
      const up = row.many.map(node => processAt(node, (i + 0.5) * each)).filter(process => isUp(process, (i + 0.5) * each));
      return run.images.map((_, image) => up.filter(process => process.image >= image).length);
    });
    return run.images.map((_, image) => shape('path', { fill: shadeOf(run, image), d: 'M' + x(0) + ' ' + (row.y + row.tall - 1)
      + counts.map((count, i) => 'V' + (row.y + row.tall - 1 - one * count[image]).toFixed(1) + 'H' + x((i + 1) * each).toFixed(1)).join('')
      + 'V' + (row.y + row.tall - 1) + 'z' }));
  };

  const legend = run => {
    const some = test => run.all.some(node => node.processes.some(test));
    const key = (text, ...shapes) => element('span', { class: 'key' }, shape('svg', { viewBox: '0 0 16 12', 'aria-hidden': 'true' }, ...shapes), text);
    const box = fill => shape('rect', { width: 16, height: 12, fill });
    return [...run.images.map((image, i) => key(image, box(shadeOf(run, i)))), key('offline', shape('rect', { x: 0.5, y: 0.5, width: 15, height: 11, class: 'none' })),
      ...(some(one => one.wrong.length > 0) ? [key('incorrect results', shape('path', { d: 'M2 0v12M6 0v12M10 0v12M14 0v12', class: 'wrong' }))] : []),
      ...(some(one => one.found.length > 0) ? [key('detected', shape('circle', { cx: 8, cy: 6, r: 4.5, class: 'found' }))] : []),
      ...(some(one => one.ended === 'outdated') ? [key('version stop', shape('path', { d: 'M3 1h10l-5 10z', class: 'sign' }))] : []),
      ...(some(one => ['crash', 'failure'].includes(one.ended)) ? [key('crash', shape('path', { d: 'M3 1l10 10m0 -10l-10 10', class: 'sign' }))] : [])];
  };

  const draw = host => {
    const run = panel.runs.find(one => one.place.every((value, i) => value === place[i]));
    const choices = panel.choices.map((choice, i) => {
      const select = element('select', { 'aria-label': choice.name }, ...choice.values.map(value =>
        element('option', {}, choice.name === 'seed' ? 'seed ' + value : value)));
      select.selectedIndex = place[i];
      select.hidden = choice.values.length < 2;
      select.addEventListener('change', () => {
        place = place.map((value, k) => k === i ? select.selectedIndex : value);
        draw(host);
        host.querySelectorAll('select')[i].focus();
      });
      return select;
    });
    const bar = element('div', { class: 'keys' }, ...choices, ...(run ? legend(run) : ['No results for this run.']));
    host.replaceChildren(bar);
    if (!run) return;

    const width = host.clientWidth || 760, rows = rowsOf(run, (host.clientHeight || 420) - bar.offsetHeight - 2);
    const height = rows.at(-1).y + rows.at(-1).tall + bottom;
    const x = at => left + (width - left - right) * at / run.seconds;
    const chart = shape('svg', { viewBox: '0 0 ' + width + ' ' + height, tabindex: 0, role: 'application',
      'aria-label': 'Software version of each node over time. ' + run.layers.map(layer => layer.name + ': ' + sayLayer(run, layer)).join('. ')
        + '. Up and down arrows select a node, left and right a time.' });
    for (const tick of ticks(0, run.seconds, Math.min(8, width / 100)))
      chart.append(shape('text', { x: x(tick), y: height - 5, 'text-anchor': x(tick) > width - 40 ? 'end' : 'middle' }, tick.toLocaleString('en') + ' s'));
    const put = row => chart.append(
      shape('text', { x: left - 8, y: row.many || row.layer ? row.y + row.tall / 2 + 6 : row.y + 16, 'text-anchor': 'end', class: 'row' }, row.label),
      ...(row.layer ? drawLayer : row.many ? drawMany : drawNode)(run, row, x));
    rows.filter(row => !row.layer).forEach(put);
    const lines = [...run.changes.map(change => [change.passed, 'height ' + change.height]), ...run.changes.map(change => [change.announced, 'announced'])];
    const taken = [];
    for (const [at, text] of lines.filter(([at]) => at !== null)) {
      chart.append(shape('line', { x1: x(at), x2: x(at), y1: head - 3, y2: height - bottom, class: 'change' }));
      const half = 4.5 * text.length, isFree = middle => !taken.some(([from, until]) => middle - half < until && middle + half > from);
      const middle = [Math.min(width - half, x(at)), x(at) - half + 4].find(isFree);
      if (middle === undefined) continue;
      taken.push([middle - half, middle + half]);
      chart.append(shape('text', { x: middle, y: 15, 'text-anchor': 'middle' }, text));
    }
    rows.filter(row => row.layer).forEach(put);
    const mark = shape('rect', { class: 'cursor', x: -9, y: 0, width: 0, height: 0 });
    chart.append(mark);
    host.append(chart);

    /** Tells what a row says of a time. */
    const explain = (next, at) => {
      isAsked = true;
      current = Math.max(0, Math.min(rows.length - 1, next));
      cursor = Math.max(0, Math.min(run.seconds, at));
      const row = rows[current];
      fill(mark, { x: x(cursor) - 4, y: row.y, width: 8, height: row.tall }, []);
      tell(row.layer ? row.layer.name + ': ' + sayLayer(run, row.layer) + '.'
        : (row.node ? row.node.name : row.label) + ' at ' + time(cursor) + ': ' + (row.node ? sayNode(run, row.node, cursor) : sayMany(run, row.many, cursor)),
        commandOf(scenario, run.set, 'replay', run.seed, null, row.node?.name ?? null));
    };
    chart.addEventListener('click', event => {
      const box = chart.getBoundingClientRect(), y = (event.clientY - box.top) * height / box.height;
      explain(rows.findLastIndex(row => row.y <= y), ((event.clientX - box.left) * width / box.width - left) / (width - left - right) * run.seconds);
    });
    chart.addEventListener('keydown', event => {
      const step = { ArrowRight: [0, 1], ArrowLeft: [0, -1], ArrowDown: [1, 0], ArrowUp: [-1, 0], Enter: [0, 0] }[event.key];
      if (!step) return;
      event.preventDefault();
      explain(current + step[0], cursor + step[1] * run.seconds / 50);
    });
    // What is said stays true of the run that is drawn.
    if (isAsked) explain(current, cursor);
  };

  return [{ title: 'Nodes', hint: 'Click a node to see its software version and any divergence.', draw }];
};
