/** In a large cluster, a few nodes keep their lanes and the others share one. On it, nodes that do the same are drawn once. */
import type { NodeId } from '#raft';
import { paceOf } from '#sim';
import type { Content } from './bands.ts';
import type { Context } from './context.ts';
import { type Arrow, type DiagramEvent, hasContent, type Item, type Lanes, laneOf, type Mark } from './diagram.ts';

const MAX_LANES = 9;
/** The lanes beside the shared one. */
const OWN_LANES = 5;
/** The events that are drawn as one lie within this many flights of a message. */
const MAX_SPREAD = 3;

/** Leaders come first, then the nodes that the user has turned to, then candidates; among equals, the latest. */
export function chooseLanes({ run, summary, options, to }: Context, items: readonly Item[]): Lanes {
  const ids = run.frame(to).nodes.map(({ id }) => id);
  if (ids.length <= (options.maxLanes ?? MAX_LANES)) return { own: ids, shared: [] };
  const events = items.filter((item) => item.type === 'event').reverse();
  const nodesWith = (has: (event: DiagramEvent) => boolean): readonly NodeId[] => events.filter(has).map(({ node }) => node);
  const ranked = [
    ...ids.filter((id) => id === options.wanted),
    ...summary.leaders.map(({ node }) => node).reverse(),
    ...nodesWith(({ call, step }) => call !== undefined || run.frame(step).event.type === 'command'),
    ...nodesWith(({ state }) => state?.role === 'candidate'),
    ...ids,
  ];
  const own = [...new Set(ranked)].slice(0, OWN_LANES).sort((a, b) => a - b);
  return { own, shared: ids.filter((id) => !own.includes(id)) };
}

interface Group {
  readonly event: DiagramEvent & { count: number };
  readonly nodes: Set<NodeId>;
}

/**
 * Between two commands, the nodes that do the same on the same kind of message are drawn once, where the first of them does it.
 * The arrows that reach only the later ones are left out, so no effect stands before its cause.
 */
export function shareLane(context: Context, lanes: Lanes, { items, arrows }: Content): Content {
  if (lanes.shared.length === 0) return { items, arrows };
  const groups = new Map<string, Group>();
  const merged = new Map<Item | string, DiagramEvent>();
  const kept = items.flatMap((item): Item | [] => {
    if (item.type === 'divider') groups.clear();
    if (item.type !== 'event' || lanes.own.includes(item.node)) return item;
    const { event } = context.run.frame(item.step);
    const message = event.type === 'deliver' ? event.flight.message : undefined;
    const marks = [...roleMarks(context, item), ...item.marks];
    const term = context.run.frame(item.step).nodes[item.node - 1]?.term;
    const cause = [event.type, term, message?.type, message?.from, message?.index, item.call && item.step];
    const key = [...cause, ...marks.map(({ type, says }) => type + says)].join();
    const open = groups.get(key);
    const isFirst =
      open === undefined || open.nodes.has(item.node) || item.time - open.event.time > MAX_SPREAD * paceOf(context.run.setup()).flight;
    const group = isFirst ? { event: { ...item, state: undefined, marks, count: 0 }, nodes: new Set<NodeId>() } : open;
    group.event.count = group.nodes.add(item.node).size;
    groups.set(key, group);
    merged.set(item, group.event);
    return isFirst ? group.event : [];
  });
  const moved = arrows.map((arrow) => ({ ...arrow, from: merged.get(arrow.from) ?? arrow.from, to: merged.get(arrow.to) ?? arrow.to }));
  const causes = new Map(
    arrows.flatMap(({ from, to }) => (typeof to !== 'string' && merged.get(to)?.step === to.step ? [[merged.get(to), from]] : [])),
  );
  const isDrawn = ({ flights: [{ message }], from, to }: Arrow): boolean =>
    laneOf(lanes, message.from) !== laneOf(lanes, message.to) &&
    (typeof to === 'string' || to.type === 'loss' || (causes.get(to) ?? from) === from);
  return { items: kept, arrows: moved.filter(isDrawn) };
}

/** The shared lane has no role, so a role other than follower becomes a word. */
function roleMarks({ text, run }: Context, { state, step, node }: DiagramEvent): readonly Mark[] {
  if (state === undefined) return [];
  const hasRestarted = run.frame(step - 1).nodes[node - 1]?.health !== 'up';
  if (state.role === 'follower' && !state.isPaused && !hasRestarted) return [];
  const role = hasRestarted ? text.marks.restarted : text.screen.role[state.role];
  const word = state.isPaused ? text.screen.frozen : role;
  return [{ type: 'word', text: word, tone: 'plain', says: word }];
}

/** Joins the arrows that would be drawn alike, and drops the items that are left without content and without an arrow. */
export function bundle(lanes: Lanes, { items, arrows }: Content): Content {
  const bundles = new Map<Arrow | string, Arrow>();
  for (const arrow of arrows) {
    const key = bundleKey(lanes, arrow) ?? arrow;
    const first = bundles.get(key);
    bundles.set(key, first === undefined ? arrow : { ...first, flights: [...first.flights, ...arrow.flights] });
  }
  const joined = [...bundles.values()];
  const ends = new Set<Item | string>();
  for (const { from, to } of joined) ends.add(from).add(to);
  const isDrawn = (item: Item): boolean => ends.has(item) || (item.type === 'event' ? hasContent(item) : item.type !== 'loss');
  return { items: items.filter(isDrawn), arrows: joined };
}

/** Returns undefined for an arrow that is drawn by itself. */
function bundleKey(lanes: Lanes, { flights: [{ message }], from, to }: Arrow): string | undefined {
  const source = laneOf(lanes, message.from);
  const target = laneOf(lanes, message.to);
  const isLostAtOnce = typeof to !== 'string' && to.type === 'loss' && to.isImmediate;
  if (!isLostAtOnce && Math.max(source, target) < lanes.own.length) return undefined;
  const kind = `${from.step} ${from.node} ${message.type} ${message.reject} ${message.entries.length > 0}`;
  if (isLostAtOnce) return `${kind} lost ${Math.sign(target - source)}`;
  if (typeof to === 'string') return `${kind} ${to} ${target}`;
  return `${kind} ${to.type} ${target} ${to.type === 'event' && (hasContent(to) || target === lanes.own.length) ? to.step : ''}`;
}
