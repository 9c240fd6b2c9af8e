/** Folds routine rounds, steady writes and repeated elections into bands. */
import { type FrameNumber, nodeOf, paceOf, sentBy } from '#sim';
import { idRanges } from '../../text/id-ranges.ts';
import { type Context, stateOf } from './context.ts';
import { type Arrow, type AtStep, atStep, type Band, type DiagramEvent, type Item } from './diagram.ts';
import { positionOf } from './selection.ts';

export interface Content {
  readonly items: readonly Item[];
  readonly arrows: readonly Arrow[];
}

/** A stretch without drawn events gets a band if it lasts this many heartbeat intervals. */
const MIN_INTERVALS = 1.5;
/** The failed elections between the first and the last one fold if there are this many. */
const MIN_ELECTIONS = 2;

/** Inserts a band wherever routine rounds or steady writes lie between two items. */
export function withRoutineBands(context: Context, items: readonly Item[], start: AtStep, end: AtStep): readonly Item[] {
  const { run, traffic } = context;
  const { heartbeat } = paceOf(run.setup());
  const result: Item[] = [];
  let previous = start;
  const addBandUpTo = (step: FrameNumber): void => {
    if (step <= previous.step || (traffic.rounds[positionOf(traffic.rounds, step)] ?? -1) <= previous.step) return;
    const isLong = run.frame(Math.min(step + 1, end.step)).time - previous.time >= MIN_INTERVALS * heartbeat;
    if (isLong || writesBetween(context, previous.step, step) > 1) result.push(band(context, 'routine', previous.step, step, ''));
  };
  for (const item of items) {
    addBandUpTo(item.type === 'scene' ? item.step : item.step - 1);
    result.push(item);
    if (item.step > previous.step) previous = item;
  }
  addBandUpTo(end.step);
  return result;
}

function writesBetween({ run }: Context, after: FrameNumber, last: FrameNumber): number {
  return (run.frame(last).steady?.acknowledged ?? 0) - (run.frame(after).steady?.acknowledged ?? 0);
}

/** A band crosses every lane, so it names the running nodes that none of its heartbeats reach. Server logs do not record that. */
function heartbeatWords({ run, traffic, text }: Context, after: FrameNumber, last: FrameNumber): string {
  const firstRound = run.frame(traffic.rounds[positionOf(traffic.rounds, after) + 1] ?? last);
  const receivers = new Set(sentBy(firstRound).map(({ message }) => message.to));
  const missed = [...receivers].filter((id) => {
    const contacts = traffic.contactsOf(id);
    return nodeOf(firstRound.nodes, id)?.health === 'up' && positionOf(contacts, last) === positionOf(contacts, after);
  });
  const words = text.spaceTime.band;
  return missed.length === 0 || run.setup().logs !== undefined ? words.heartbeats : words.missing(idRanges(missed, 4).join(' '));
}

function band(context: Context, kind: Band['kind'], after: FrameNumber, last: FrameNumber, subject: string): Band {
  const { run, text } = context;
  const words = text.spaceTime.band;
  const writes = writesBetween(context, after, last);
  const subjects = [subject, writes > 0 ? words.writes(writes) : ''].filter((each) => each !== '');
  const [main = heartbeatWords(context, after, last)] = subjects;
  const duration = text.spaceTime.tick(run.frame(Math.min(last + 1, context.to)).time - run.frame(after).time);
  const wordings = [words.list([main, ...subjects.slice(1), ...(run.setup().logs === undefined ? [duration] : [])]), main];
  return { type: 'band', kind, after, ...atStep(run.frame(last)), wordings };
}

export function earlierBand({ run, text }: Context, from: FrameNumber, first: FrameNumber): Band {
  const { earlier, shortEarlier } = text.spaceTime.band;
  return {
    type: 'band',
    kind: 'earlier',
    after: from - 1,
    ...atStep(run.frame(first - 1)),
    wordings: [earlier(from, first - 1), shortEarlier],
  };
}

/** Folds a series of failed elections, except its first and its last. A fold begins and ends where no drawn message is under way. */
export function foldElections(context: Context, { items, arrows }: Content): Content {
  if (context.summary.campaigns.length === 0) return { items, arrows };
  const isCrossed = crossingTest(arrows);
  const folds: (readonly [first: number, end: number])[] = [];
  let starts: number[] = [];
  // The campaigns of the series so far. A scene or a violation ends a fold, but not the series.
  let count = 0;
  const endFold = (): void => {
    if (starts.length > MIN_ELECTIONS) folds.push([starts[0] as number, starts.at(-1) as number]);
    starts = [];
  };
  for (const [position, item] of items.entries()) {
    if (!belongsToFailedElection(context, item)) {
      endFold();
      if (item.type !== 'scene' && !isViolation(item)) count = 0;
    } else if (item.type === 'event' && isCampaign(context, item) && !isCrossed(item.step)) {
      if (count > 0) starts.push(position);
      count += 1;
    }
  }
  endFold();
  if (folds.length === 0) return { items, arrows };
  const result = [...items];
  const folded = new Set<Item>();
  for (const [first, end] of folds.reverse()) {
    const inside = items.slice(first, end);
    const after = (items[first] as Item).step - 1;
    if (context.options.opened?.some((each) => each.kind === 'elections' && each.after === after)) continue;
    for (const item of inside) folded.add(item);
    result.splice(first, end - first, electionBand(context, inside, after, (items[end] as Item).step - 1));
  }
  return { items: result, arrows: arrows.filter(({ from }) => !folded.has(from)) };
}

function electionBand(context: Context, inside: readonly Item[], after: FrameNumber, last: FrameNumber): Band {
  const { run, text } = context;
  const campaigns = inside.filter((item): item is DiagramEvent => item.type === 'event' && isCampaign(context, item));
  const nodes = campaigns.flatMap(({ step, node }) => run.frame(step).nodes[node - 1] ?? []);
  const terms = new Set(nodes.filter(({ state }) => state === 'StateCandidate').map(({ term }) => term));
  const subject = terms.size > 0 ? text.spaceTime.band.elections(terms.size) : text.spaceTime.band.preVotes(campaigns.length);
  return { ...band(context, 'elections', after, last, subject), states: run.frame(last).nodes.map((node) => stateOf(context, node)) };
}

function isViolation(item: Item): boolean {
  return item.type === 'event' && item.marks.some((mark) => mark.type === 'word' && mark.tone === 'alarm');
}

function isCampaign({ run }: Context, { step, node }: DiagramEvent): boolean {
  const key = run.keyEvents().at(step);
  const repeatsPreVote = run.frame(step).facts.some(({ type }) => type === 'BecamePreCandidate');
  return key?.node === node && key.decision === step && (key.kind === 'candidate' || key.kind === 'pre-candidate' || repeatsPreVote);
}

/** In manual mode the user has played each election, so none folds. */
function belongsToFailedElection({ run }: Context, item: Item): boolean {
  if (item.type !== 'event') return item.type === 'loss' || item.type === 'band';
  const { event, manual, nodes } = run.frame(item.step);
  if (manual !== undefined || event.type === 'command' || item.call !== undefined) return false;
  const before = run.frame(item.step - 1).nodes[item.node - 1];
  const after = nodes[item.node - 1];
  const changesLeader = (before?.state === 'StateLeader') !== (after?.state === 'StateLeader');
  return (
    !changesLeader && before?.health === after?.health && item.marks.every((mark) => mark.type === 'word' && mark.answer !== undefined)
  );
}

/** Returns a test whether an exchange of messages has begun before a step and has not ended. Steps must be tested in ascending order. */
function crossingTest(arrows: readonly Arrow[]): (step: FrameNumber) => boolean {
  const spans = arrows
    .map(({ from, to, askedIn }) => ({ start: askedIn ?? from.step, end: typeof to === 'string' ? Number.POSITIVE_INFINITY : to.step }))
    .sort((a, b) => a.start - b.start);
  let position = 0;
  let latestEnd = -1;
  return (step) => {
    for (; (spans[position]?.start ?? step) < step; position += 1) latestEnd = Math.max(latestEnd, spans[position]?.end ?? 0);
    return latestEnd >= step;
  };
}
