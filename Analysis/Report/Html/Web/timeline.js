// The rows of the node timeline: their selection, drawing and descriptions.

/**
 * @typedef {[number, number | null]} Span An open end lasts until the end of the run.
 * @typedef {{ label: string, story: string, from: number, until: number, isBad: boolean, narrow?: string }} Period
 * @typedef {{ name: string, still: Span[], paused: Span[], out: Span[] }} Layer
 * @typedef {{ image: number, from: number, until: number | null, came: string, ended: string, works: number | null,
 *   wrong: number[][], found: { by: string, node: string, at: number }[] }} Process
 * @typedef {{ name: string, role: string, processes: Process[], states?: NodeMoment[] }} NodeHistory
 * @typedef {{ phases: Period[], switchovers: number[], rollouts: Period[][], divergences: Divergence[] }} RunEvents
 * @typedef {{ place: number[], set: string, seed: number, seconds: number, images: string[], layers: Layer[],
 *   changes: { height: number | null, announced: number | null, passed: number | null }[], all: NodeHistory[],
 *   events: RunEvents | null, played?: Playback | null, scenario?: string | null, harm?: string | null,
 *   factor?: number, clock?: { simulated: number, real: number }[] | null, note?: string }} Run
 *
 * @typedef {object} TimelineRow
 * @property {string} key
 * @property {string} label
 * @property {number} tall
 * @property {(x: Scale, y: number, tall: number) => SVGElement[]} draw
 * @property {(at: number) => string} say
 * @property {string} [node]
 * @property {boolean} [isFirst] Whether the row starts a group.
 * @property {boolean} [isNamed] Whether the row's node diverged or was selected.
 */

/** @type {Record<string, string>} */
const stopCauses = {
  fault: 'stopped by an injected fault', plan: 'stopped by its operator', crash: 'crashed',
  failure: 'exited on an error', outdated: 'exited because its software does not support the required version',
  outage: 'offline for a set time',
};

/**
 * @param {NodeHistory} node
 * @param {number} at
 */
const processAt = (node, at) => node.processes.findLast(one => one.from <= at && (one.until ?? Infinity) > at);

/**
 * Colours a shape by software image, from oldest to newest.
 * @param {Run} run
 * @param {number} image
 * @param {SVGElement} made
 */
const shaded = (run, image, made) => {
  const share = Math.round(100 * image / Math.max(1, run.images.length - 1));
  made.style.fill = `color-mix(in srgb, var(--new) ${share}%, var(--old))`;
  return made;
};

/**
 * @param {number} x
 * @param {number} y
 */
const firstWrongSign = (x, y, r = 6) =>
  shape('path', { d: `M${x} ${y - r}l${r} ${r}l${-r} ${r}l${-r} ${-r}z`, class: 'first' });

/**
 * The symbol for a version stop (a triangle) or a crash (a bolt); none for other exits.
 * @param {string} ended
 * @param {number} x
 * @param {number} y
 */
const endSign = (ended, x, y, r = 4) => ended === 'outdated'
  ? [shape('path', { d: `M${x - r} ${y - r}h${2 * r}l${-r} ${2 * r}z`, class: 'sign' })]
  : ['crash', 'failure'].includes(ended)
    ? [shape('path', { d: `M${x + 2} ${y - 6}l-5 7h3l-2 5 5-7h-3z`, class: 'sign bolt' })] : [];

/**
 * Stripes, which mark incorrect results without colour.
 * @param {number} x
 * @param {number} y
 * @param {number} width
 * @param {number} height
 */
const stripes = (x, y, width, height) => shape('g', {}, shape('rect', { x, y, width, height, class: 'blank' }),
  shape('path', { class: 'wrong',
    d: Array.from({ length: Math.ceil(width / 4) }, (_, i) =>
      `M${(x + 1 + 4 * i).toFixed(1)} ${y}v${height}`).join('') }));

/**
 * Epoch phases, partitions, or the waves of a rollout.
 * @param {string} label
 * @param {Period[]} periods
 * @returns {TimelineRow}
 */
const periodRow = (label, periods) => ({
  key: label, label, tall: 18,
  draw: (x, y, tall) => periods.flatMap((period, i) => {
    const from = x.at(period.from), width = Math.max(1, x.at(period.until) - from - 1);
    const text = [period.label, period.narrow ?? ''].find(one => widthOf(one, 12) + 4 <= width) ?? '';
    const shade = i % 2 === 1 ? 'other' : '', kind = period.isBad ? 'failed' : shade;
    return [shape('rect', { x: from, y: y + 1, width, height: tall - 2, rx: 2, class: `period ${kind}` },
      shape('title', {}, period.story)),
    shape('text', { x: from + width / 2, y: y + tall / 2 + 4, 'text-anchor': 'middle',
      class: `label small halo in-period ${kind}` }, text)];
  }),
  say: at => periods.filter(period => period.from <= at && at <= period.until).map(period =>
    `${period.story}: ${secondsText(period.from)} to ${secondsText(period.until)}.`).join(' ')
    || `No ${label} at ${secondsText(at)}.`,
});

/**
 * Where the label of a bar covers no other bar: in the gap before or after it, or else inside it. Without room, the
 * row has no label, and a click on it gives the text.
 * @param {string[]} texts The wordings, longest first.
 * @param {{ from: number, to: number }} own The pixels of the bar.
 * @param {number[][]} covered The pixels of all bars.
 * @param {Scale} x
 * @param {boolean} isDark Whether the bar can carry text.
 */
const labelPlace = (texts, own, covered, x, isDark) => {
  const pad = 6, gaps = [];
  let from = x.from;
  for (const [start, end] of [...covered.toSorted((a, b) => a[0] - b[0]), [x.to, x.to]]) {
    if (start > from) gaps.push({ from, to: start });
    from = Math.max(from, end);
  }
  // Short stalls often come just before the long one, so the nearest gap may be too narrow.
  const nearest = gaps.map(gap => ({ ...gap, away: Math.max(own.from - gap.to, gap.from - own.to), isInside: false }))
    .sort((a, b) => a.away - b.away);
  const rooms = [...nearest.filter(gap => gap.away < 40), ...isDark ? [{ ...own, isInside: true }] : [], ...nearest];
  return rooms.flatMap(({ from: left, to, isInside }) => texts.flatMap(text => {
    const wide = widthOf(text, 12);
    return wide + 2 * pad > to - left ? [] : [{ text, isInside, x: to <= own.from ? to - pad - wide : left + pad }];
  })).at(0);
};

/**
 * The row for finalization, execution or sealing. Reports the longest stall, as the tables do.
 * @param {Run} run
 * @param {Layer} layer
 * @param {boolean} isWithheld Whether time compression makes its lengths meaningless.
 * @returns {TimelineRow}
 */
const layerRow = (run, layer, isWithheld) => {
  /** @param {Span[]} spans */
  const lengths = spans => spans.map(([from, until]) => (until ?? run.seconds) - from);
  /** @param {Span[]} spans */
  const total = spans => secondsText(lengths(spans).reduce((sum, one) => sum + one, 0));
  const label = layer.name === 'finality' ? 'finalization' : layer.name, stalls = layer.still.length;
  const isOpen = layer.still.at(-1)?.[1] === null, longest = secondsText(Math.max(...lengths(layer.still)));
  // Only runs with an upgrade measure slow periods.
  const hasSlow = run.images.length > 0, out = [...layer.still, ...layer.paused, ...layer.out];
  const short = out.length === 0 ? (hasSlow ? 'normal' : 'no stall') : isOpen ? 'stalled to the end'
    : isWithheld ? 'length withheld (time compression)'
    : stalls === 0 && layer.paused.length > 0 ? `${total(layer.paused)} planned pause`
    : stalls === 0 ? `slow for ${total(layer.out)}` : stalls === 1 ? `${longest} stall` : `longest stall ${longest}`;
  const long = short
    + (isOpen || isWithheld || stalls === 0 ? ''
      : (stalls > 1 ? ` (${stalls} stalls, ${total(layer.still)} in all)` : '')
    + (!hasSlow ? '' : layer.out.at(-1)?.[1] === null ? '; not recovered' : `; ${total(layer.out)} with recovery`));
  return {
    key: layer.name, label, tall: 17, say: () => `${label}: ${long}.`,
    draw: (x, y, tall) => {
      /**
       * @param {Span[]} spans
       * @param {string} name
       */
      const bars = (spans, name) => spans.map(([from, until]) => shape('rect', { x: x.at(from), y: y + 2,
        width: Math.max(1, x.at(until ?? run.seconds) - x.at(from)), height: tall - 4, class: name }));
      const among = stalls > 0 ? layer.still : out, all = lengths(among);
      const [start, end] = among.at(isOpen ? -1 : all.indexOf(Math.max(...all))) ?? [0, 0];
      const own = { from: x.at(start), to: x.at(end ?? run.seconds) };
      const covered = [...layer.out, ...layer.still].map(([from, until]) => [x.at(from), x.at(until ?? run.seconds)]);
      const place = labelPlace([long, short], own, covered, x, stalls > 0);
      return [shape('path', { d: `M${x.from} ${y + tall / 2}H${x.to}`, class: 'grid' }),
        ...bars(layer.out, 'out'), ...bars(layer.paused, 'period'), ...bars(layer.still, 'still'),
        // A bar that carries its label fills the row.
        ...place?.isInside
          ? [shape('rect', { x: own.from, y, width: own.to - own.from, height: tall - 0.5, class: 'still' })] : [],
        ...place ? [shape('text', { x: place.x, y: y + tall / 2 + 4,
          class: `small ${place.isInside ? 'on-dark' : 'halo'}` }, place.text)] : []];
    },
  };
};

/**
 * @param {Run} run
 * @param {NodeHistory} node
 * @param {number} at
 */
const sayNode = (run, node, at) => {
  const one = processAt(node, at), last = node.processes.findLast(process => process.from <= at);
  const own = (run.events?.divergences ?? []).filter(divergence => divergence.node === node.name);
  const divergence = own.findLast(each => each.at <= at) ?? own[0];
  const wrong = (one?.wrong ?? []).map(([first, end, from]) =>
    `Incorrect results for ${first === end ? `block ${first}` : `blocks ${first} to ${end}`} `
    + `from ${secondsText(from)}.`);
  const found = (one?.found ?? []).map(finding => `Detected at ${secondsText(finding.at)} by `
    + `${finding.node === node.name ? 'itself' : finding.node} (${detectors[finding.by]}).`);
  return [`${node.name} at ${secondsText(at)}:`, !last ? 'not started yet.'
    : !one ? `offline since ${secondsText(last.until ?? 0)}${last.ended ? `: ${stopCauses[last.ended]}` : ''}.`
      : run.images.length === 0 ? `online since ${secondsText(one.from)}.`
        : `runs ${run.images[one.image]} since ${secondsText(one.from)}${one.came ? ` (${one.came})` : ''}.`,
  ...(wrong.length > 0 ? [...wrong.slice(0, 2), ...(wrong.length > 2 ? ['…'] : []),
    ...(found.length > 0 ? found.slice(0, 2) : ['Not detected while this process ran.'])]
    : divergence ? [divergenceText(divergence)] : [])].join(' ');
};

/**
 * @param {Run} run
 * @param {NodeHistory} node
 * @param {boolean} isNamed
 * @returns {TimelineRow}
 */
const nodeRow = (run, node, isNamed) => ({
  key: node.name, node: node.name, label: isNamed ? node.name : '', isNamed,
  tall: isNamed || node.processes.some(one => one.wrong.length > 0 || endSign(one.ended, 0, 0).length > 0) ? 15 : 5,
  say: at => sayNode(run, node, at),
  draw: (x, y, tall) => {
    const middle = y + tall / 2, height = tall - (tall > 6 ? 2 : tall > 3 ? 1 : 0);
    const r = Math.max(2, Math.min(4, tall / 2));
    /**
     * @param {Process} one
     * @param {number} from
     * @param {number} until
     * @param {number} thick
     */
    const bar = (one, from, until, thick) => until <= from ? [] : [shaded(run, one.image,
      shape('rect', { x: x.at(from), y: middle - thick / 2, width: x.at(until) - x.at(from), height: thick }))];
    return [...node.processes.flatMap(one => {
      const end = one.until ?? run.seconds;
      const works = node.role === 'execution' ? Math.min(one.works ?? end, end) : one.from;
      return [...bar(one, one.from, works, height / 3), ...bar(one, works, end, height),
        ...one.wrong.map(([, , from, until]) =>
          stripes(x.at(from), middle - height / 2, Math.max(3, x.at(until) - x.at(from)), height))];
    }), ...(node.states ?? []).flatMap(([from, flags], i, all) => flags & outsideFlags && !(flags & divergedFlag)
      ? [shape('rect', { x: x.at(from / 1000), y, height: tall, class: 'faded',
        width: x.at(all[i + 1] ? all[i + 1][0] / 1000 : run.seconds) - x.at(from / 1000) })] : []),
    ...node.processes.flatMap(one => [...endSign(one.ended, x.at(one.until ?? run.seconds), middle, r),
      ...one.found.map(finding => shape('circle', { cx: x.at(finding.at), cy: middle, r, class: 'found' }))]),
    ...(run.events?.divergences ?? []).filter(one => one.node === node.name)
      .map(one => firstWrongSign(x.at(one.at), middle, r + 3))];
  },
});

/**
 * A stacked area for many nodes of a role: the newest software at the bottom, offline nodes blank.
 * @param {Run} run
 * @param {NodeHistory[]} nodes
 * @param {string} label
 * @returns {TimelineRow}
 */
const bandRow = (run, nodes, label) => {
  const names = new Set(nodes.map(node => node.name));
  const running = run.images.length > 0 ? run.images.map(image => `running ${image}`) : ['online'];
  const divergences = (run.events?.divergences ?? []).filter(one => names.has(one.node));
  return {
    key: `${nodes[0].role} nodes`, label, tall: 32,
    say: at => {
      const up = nodes.flatMap(node => processAt(node, at) ?? []);
      const counts = [...running.map((text, i) => [up.filter(one => one.image === i).length, text]),
        [nodes.length - up.length, 'offline'],
        [divergences.filter(one => one.at <= at && (one.repaired ?? Infinity) > at).length, 'diverged']];
      const told = counts.filter(([count]) => count).map(one => one.join(' '));
      return `${label} at ${secondsText(at)}: ${told.join(', ')}.`;
    },
    draw: (x, y, tall) => {
      const columns = Math.ceil((x.to - x.from) / 2), each = run.seconds / columns, floor = y + tall - 1;
      const up = Array.from({ length: columns }, (_, i) =>
        nodes.map(node => processAt(node, (i + 0.5) * each)?.image ?? -1));
      return [shape('rect', { x: x.from, y: y + 1, width: x.to - x.from, height: tall - 2, class: 'none' }),
        ...running.map((_, image) => shaded(run, image, shape('path', { d: `M${x.from} ${floor}`
        + up.map((images, i) =>
          `V${(floor - (tall - 2) * images.filter(one => one >= image).length / nodes.length).toFixed(1)}`
          + `H${x.at((i + 1) * each).toFixed(1)}`).join('') + `V${floor}z` }))),
      ...divergences.map(one => firstWrongSign(x.at(one.at), y + tall / 2, 5))];
    },
  };
};

/**
 * All rows of a run. Their number does not grow with the network: a role with many nodes shares a band, and only the
 * chosen node and the first to diverge have named rows.
 * @param {Run} run
 * @param {string | undefined} chosen A node.
 * @param {boolean} withholdsStalls
 * @returns {TimelineRow[]}
 */
const timelineRows = (run, chosen, withholdsStalls) => {
  const { phases = [], rollouts = [], divergences = [] } = run.events ?? {}, mostLines = 12, mostNamed = 12;
  const wrong = [...new Set([...divergences.toSorted((a, b) => a.at - b.at).map(one => one.node),
    ...run.all.filter(node => node.processes.some(one => one.wrong.length > 0)).map(node => node.name)])];
  const named = new Set([...(chosen && wrong.includes(chosen) && wrong.indexOf(chosen) >= mostNamed ? [chosen] : []),
    ...wrong].slice(0, mostNamed));
  const cuts = (run.played?.partitions ?? []).map(({ from, until }) =>
    ({ label: 'cut', story: 'Partition', from, until: until ?? run.seconds, isBad: true }));
  return [
    ...(phases.length > 0 ? [periodRow('epoch phase', phases)] : []),
    ...(cuts.length > 0 ? [periodRow('partition', cuts)] : []),
    ...rollouts.map((waves, i) => periodRow(rollouts.length > 1 ? `rollout ${i + 1}` : 'rollout', waves)),
    ...run.layers.map((layer, i) => ({ ...layerRow(run, layer, withholdsStalls), isFirst: i === 0 })),
    ...roleNames.flatMap(role => {
      const nodes = run.all.filter(node => node.role === role), rest = nodes.filter(node => !named.has(node.name));
      const label = `${rest.length} ${rest.length < nodes.length ? 'other ' : ''}${role}`;
      return [...(rest.length > mostLines ? [bandRow(run, rest, label)] : rest.map((node, i) => {
        const row = nodeRow(run, node, false);
        return { ...row, label: i === 0 ? label : '', tall: Math.max(row.tall, 14 / rest.length) };
      })), ...nodes.filter(node => named.has(node.name)).map(node => nodeRow(run, node, true))]
        .map((row, i) => ({ ...row, isFirst: i === 0 }));
    }),
  ];
};
