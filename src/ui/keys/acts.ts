/** What each act of the keyboard map and of the palette does. */

import type { Session } from '#session';
import type { Flight, Frame, NodeView } from '#sim';
import { leaderOf, nodeOf } from '#sim';
import { machineIn } from '#view/network';
import type { StepKind } from '#view/time';
import { togglePart, turnLayout } from '../layout/layout.ts';
import { toggleDrawingTool } from '../stage/network/drawing-tool.ts';
import { leaveInside, lookInside, nodeInside, nodeToLookInto, walkInside } from '../stage/zoom/inside.ts';
import { fit } from '../stage/zoom/zoom.ts';
import { toggleHeartbeats } from '../state/heartbeats.ts';
import { openDialog } from '../state/page-dialogs.ts';
import { present } from '../state/presenting.ts';
import { addBreakpointHere, toggleBookmark } from '../time/marking.ts';
import { chosenKind, stepBy } from '../time/step-kind.ts';
import { nearestSpeed, SPEEDS, TEMPOS } from '../timeline/speeds.ts';
import { switchToNextView } from '../views/view-switch.tsx';
import { askWhy, askWhyNot } from '../why/asking.ts';
import type { KeyAct } from './default-keys.ts';
import { showTab } from './show-tab.ts';

type Act = (session: Session) => void;

export const ACTS: Readonly<Record<KeyAct, Act>> = {
  play: (session) => (isGoing(session) ? session.pause() : session.play()),
  next: (session) => {
    if (!walkInside(session, 1)) void session.next();
  },
  previous: (session) => {
    if (!walkInside(session, -1)) session.previous();
  },
  nextOfKind: (session) => stepBy(session, chosenKind(), 'forward'),
  previousOfKind: (session) => stepBy(session, chosenKind(), 'back'),
  nextDelivery: step('delivery', 'forward'),
  previousDelivery: step('delivery', 'back'),
  nextTerm: step('term', 'forward'),
  previousTerm: step('term', 'back'),
  nextCommit: step('commit', 'forward'),
  previousCommit: step('commit', 'back'),
  start: (session) => session.seek(0),
  end: (session) => session.seek(session.store.getState().head),
  goTo: () => openDialog('goto'),
  slower: (session) => faster(session, -1),
  faster: (session) => faster(session, 1),
  breakpoint: (session) => {
    addBreakpointHere(session);
    showBreakpoints();
  },
  breakpoints: () => showBreakpoints(),
  bookmark: (session) => toggleBookmark(session),
  fork: (session) => void session.fork(),
  compare: () => openDialog('compare'),
  undo: (session) => void session.undo(),
  redo: (session) => void session.redo(),
  node: (session) => session.select({ type: 'node', node: 1 }),
  crash: onNode(({ id }, frame) => ({ type: machineIn(frame, id)?.health === 'up' ? 'crash' : 'restart', node: id })),
  timeout: onNode((node) => ({ type: 'campaign', node: node.id })),
  freeze: onNode(({ id }, frame) => ({ type: machineIn(frame, id)?.paused === true ? 'resume' : 'pause', node: id })),
  transfer: (session) => {
    const node = selectedNode(session);
    const leader = leaderOf(shown(session));
    // Where nobody leads the node itself is asked, and says why it drops that.
    if (node !== undefined) void session.act({ type: 'transfer-leader', node: leader?.id ?? node.id, to: node.id });
  },
  snapshot: onNode((node) => ({ type: 'snapshot', node: node.id })),
  client: () => showTab('client', '#client-key'),
  lasso: toggleDrawingTool,
  healAll: (session) => void session.act({ type: 'heal-all' }),
  nextMessage: (session) => selectMessage(session, 1),
  previousMessage: (session) => selectMessage(session, -1),
  drop: onMessage(({ id }) => ({ type: 'drop', message: id })),
  duplicate: onMessage(({ id }) => ({ type: 'duplicate', message: id })),
  hold: onMessage(({ id, status }) => ({ type: status === 'held' ? 'release' : 'hold', message: id })),
  why: askWhy,
  whyNot: (session) => askWhyNot(session),
  views: switchToNextView,
  heartbeats: toggleHeartbeats,
  fit,
  inside: (session) => (nodeInside(session) > 0 ? leaveInside(session) : lookInside(session, nodeToLookInto(session))),
  scenarios: () => openDialog('scenarios'),
  present: () => present(),
  layouts: () => turnLayout(1),
  layoutsBack: () => turnLayout(-1),
  left: () => togglePart('left'),
  right: () => togglePart('right'),
  pinned: () => togglePart('pinned'),
  below: () => togglePart('below'),
  palette: () => openDialog('palette'),
  help: () => openDialog('help'),
  deselect: (session) => {
    if (nodeInside(session) > 0) return leaveInside(session);
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    session.select(null);
  },
};

function showBreakpoints(): void {
  showTab('time', '#breakpoint-kind');
}

function step(kind: StepKind, direction: 'forward' | 'back'): Act {
  return (session) => stepBy(session, kind, direction);
}

/** Time moves by itself: the same key stops it. */
function isGoing(session: Session): boolean {
  const { playing, lookingFor, opening } = session.store.getState();
  return playing || lookingFor !== null || opening !== null;
}

type Made = Parameters<Session['act']>[0];

function onNode(make: (node: NodeView, frame: Frame) => Made): Act {
  return (session) => {
    const node = selectedNode(session);
    if (node !== undefined) void session.act(make(node, shown(session)));
  };
}

function onMessage(make: (flight: Flight) => Made): Act {
  return (session) => {
    const { selection } = session.store.getState();
    const flight = selection?.type === 'message' ? shown(session).flights.find((each) => each.id === selection.message) : undefined;
    if (flight !== undefined) void session.act(make(flight));
  };
}

function shown(session: Session) {
  return session.frame(session.store.getState().cursor);
}

function selectedNode(session: Session): NodeView | undefined {
  const { selection } = session.store.getState();
  return selection?.type === 'node' ? nodeOf(shown(session).nodes, selection.node) : undefined;
}

function faster(session: Session, by: number): void {
  const { byMeaning, tempo, speed } = session.store.getState();
  if (byMeaning) session.setPlay({ tempo: TEMPOS[nearestSpeed(tempo, TEMPOS) + by] ?? tempo });
  else session.setSpeed(SPEEDS[nearestSpeed(speed) + by] ?? speed);
}

/** Selects the next message in flight, in the order sent; time stops so that it can be acted on. */
function selectMessage(session: Session, by: number): void {
  session.pause();
  const { flights } = shown(session);
  const { selection } = session.store.getState();
  const here = selection?.type === 'message' ? flights.findIndex((flight) => flight.id === selection.message) : by > 0 ? -1 : 0;
  const next = flights[(here + by + flights.length) % Math.max(1, flights.length)];
  if (next !== undefined) session.select({ type: 'message', message: next.id });
}
