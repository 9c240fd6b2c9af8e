/** Marks what the leader knows of each follower: matchIndex, the entries in flight, nextIndex, and in etcd the progress state. */

import type { ProgressView } from '#node';
import type { NodeId } from '#raft';
import { type Frame, lastIndexOf, leaderOf, type NodeView, nodeOf } from '#sim';
import { type ProgressEdge, progressEdges } from '../../inspector/progress.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { type IndexRange, type Mark, type MarkOf, tag } from '../mark.ts';
import { pointsAt } from '../run.ts';
import type { MarkContext } from '../topic.ts';

export function progressMarks(context: MarkContext): readonly Mark[] {
  const { frame, previous, event, setup } = context;
  const leader = leaderOf(frame);
  if (leader === undefined) return [];
  const last = lastIndexOf(leader.log);
  const hasStates = setup.algorithm === undefined;
  // The step's event precedes its frame if the leader then waited for its disk.
  const atEvent = event === undefined || event.frame === frame ? undefined : nodeOf(event.frame.nodes, leader.id);
  const edges = [
    ...progressEdges(frame, leader, previous),
    ...(event && atEvent ? progressEdges(event.frame, atEvent, event.previous) : []),
  ];
  const hint = hintTag(context);
  const heldBack = heldBackFollowers(context);
  return leader.progress.flatMap((peer): readonly Mark[] => {
    const { id, match, next } = peer;
    if (id === leader.id || nodeOf(frame.nodes, id) === undefined) return [];
    const lags = match < last;
    const inFlight = lags ? entriesInFlight(frame, leader, peer) : undefined;
    const rail: Mark = {
      shape: 'progress',
      node: id,
      match,
      next,
      inFlight,
      lags,
      isProbed: hasStates ? peer.state !== 'StateReplicate' : next > match + 1,
      isProgress: true,
      concepts: ['logs', 'terms'],
      describe: ({ views, marks }) =>
        views.logs.progress(leader.id, id, next, match, undefined) + (inFlight ? marks.inFlightRange(...inFlight) : ''),
      ...(lags && { legend: ({ marks: { legend } }) => [legend.progress, legend.progressMeans] }),
    };
    const change = edges.find(({ to, peers }) => to === peer.state && peers.includes(id));
    if (!hasStates) return [rail];
    const state = stateTag(peer, change, windowOf(peer, context), pointsAt(context.scene, 'progress'));
    if (heldBack.includes(id)) return [rail, { ...state, tone: 'subject', whileRunning: state }];
    return hint?.node === id ? [rail, state, hint] : [rail, state];
  });
}

/** Returns the followers that do not get the leader's new entry, because their windows are full. */
export function heldBackFollowers({ event }: MarkContext): readonly NodeId[] {
  if (event?.before === undefined || event.after === undefined) return [];
  const last = lastIndexOf(event.after.log);
  if (last <= lastIndexOf(event.before.log)) return [];
  return event.after.progress.filter(({ inflightFull, next }) => inflightFull && next <= last).map(({ id }) => id);
}

/** In a scene about progress, shows the hint that etcd's leader has just received, and how far it has moved nextIndex. */
export function hintTag({ event, scene, setup }: MarkContext): MarkOf<'tag'> | undefined {
  if (event === undefined || setup.algorithm !== undefined || !pointsAt(scene, 'progress')) return undefined;
  const rejection = event.frame.facts.find((fact) => fact.type === 'AppendRejectionReceived');
  if (rejection === undefined) return undefined;
  const { from, hint } = rejection;
  const [before, after] = [event.before, event.after].map((leader) => leader?.progress.find(({ id }) => id === from));
  // A follower that was in replicate returns to its matchIndex, whatever the hint says.
  if (before?.state !== 'StateProbe' || after?.state !== 'StateProbe' || after.next >= before.next) return undefined;
  const lines = ({ marks }: Catalogue): readonly string[] => [marks.hint(hint.index, hint.term), marks.nextMoves(before.next, after.next)];
  return tag(from, 'status', lines, { tone: 'subject', isTransient: true, revealsAnswer: true, concepts: ['logs', 'progress'] });
}

/** etcd's leader tracks the unacknowledged entries of a replicating follower. Otherwise the requests on the network tell. */
function entriesInFlight({ flights }: Frame, leader: NodeView, { id, match, next, inflight }: ProgressView): IndexRange | undefined {
  if (inflight > 0 && next - 1 > match) return [match + 1, next - 1];
  const request = flights.findLast(
    ({ status, message: { type, to, term, entries } }) =>
      to === id && type === 'MsgApp' && term === leader.term && entries.length > 0 && status !== 'lost',
  )?.message;
  const end = request?.entries.at(-1)?.index ?? 0;
  return request && end > match ? [Math.max(match, request.index) + 1, end] : undefined;
}

/** The largest window whose slots can be counted beside a log. */
const SMALL_WINDOW = 4;

/** Returns the window if it is full. A scene about progress also shows a small window while it fills. */
function windowOf({ state, paused, inflight }: ProgressView, { scene, setup }: MarkContext): MarkOf<'tag'>['window'] {
  const size = setup.maxInflightMsgs;
  const isShown = paused || (size <= SMALL_WINDOW && pointsAt(scene, 'progress'));
  return state === 'StateReplicate' && isShown ? { used: inflight, size } : undefined;
}

/** `isSubject`: a scene points at the progress. Elsewhere, the headline of an acknowledgement is about an entry, so its tag is not amber. */
function stateTag(
  peer: ProgressView,
  change: ProgressEdge | undefined,
  window: MarkOf<'tag'>['window'],
  isSubject: boolean,
): MarkOf<'tag'> {
  const { id, state, paused } = peer;
  const nameOf = ({ views }: Catalogue): string => views.logs.states[state];
  const pause = ({ marks }: Catalogue): readonly string[] => (paused ? [marks.paused[state]] : []);
  const common: Partial<MarkOf<'tag'>> = {
    // A full window or a snapshot explains why nothing is sent, so slides show it too.
    isProgress: !paused || state === 'StateProbe',
    isPaused: paused,
    concepts: ['logs', 'progress'],
    legend: (text) => [nameOf(text), text.marks.legend.states[state]],
  };
  if (change !== undefined) {
    const transition = (text: Catalogue): string => `${text.views.logs.states[change.from]} → ${nameOf(text)}`;
    return tag(id, 'state', (text) => [transition(text), text.stage.progress.reason[change.reason], ...pause(text)], {
      ...common,
      ...((isSubject || change.reason !== 'ack') && { tone: 'subject' }),
      whileRunning: stateTag(peer, undefined, window, isSubject),
      brief: (text) => [`→ ${nameOf(text)}`, nameOf(text)],
    });
  }
  return tag(id, 'state', (text) => [nameOf(text), ...pause(text)], {
    ...common,
    ...(paused && { tone: 'paused', describe: (text) => text.marks.pausedState(id, nameOf(text), text.marks.paused[state]) }),
    ...(window && { window }),
  });
}
