/** The actions on links and on messages in flight. */
import type { Command, Flight } from '#sim';
import type { ActionContext, Shortcut } from './action.ts';

const hasFlights = ({ frame }: ActionContext): boolean => frame.flights.length > 0;

export const NETWORK_ACTIONS = {
  lasso: {
    label: ({ actions }) => actions.lasso,
    key: 'x',
    changesRun: true,
    applies: ({ frame, allows }) => frame.nodes.length > 1 && allows({ type: 'partition', groups: [] }),
    run: ({ session, page }) => page.toggleDrawingTool(session),
  },
  healAll: {
    label: ({ actions }) => actions.healAll,
    key: 'Shift x',
    command: ({ frame }) => (frame.links.length > 0 ? { type: 'heal-all' } : undefined),
  },
  nextMessage: {
    inRecording: 'works',
    label: ({ actions }) => actions.nextMessage,
    key: 'j',
    applies: hasFlights,
    run: (context) => selectMessage(context, 1),
  },
  previousMessage: {
    inRecording: 'works',
    label: ({ actions }) => actions.previousMessage,
    key: 'Shift j',
    applies: hasFlights,
    run: (context) => selectMessage(context, -1),
  },
  drop: { label: ({ actions }) => actions.drop, key: 'd', command: onMessage(({ id }) => ({ type: 'drop', message: id })) },
  duplicate: {
    label: ({ actions }) => actions.duplicate,
    key: 'Shift d',
    command: onMessage(({ id }) => ({ type: 'duplicate', message: id })),
  },
  hold: {
    label: ({ actions }) => actions.hold,
    key: 'l',
    command: onMessage(({ id, status }) =>
      status === 'waiting' ? undefined : { type: status === 'held' ? 'release' : 'hold', message: id },
    ),
  },
} satisfies Record<string, Shortcut>;

function onMessage(make: (flight: Flight) => Command | undefined): (context: ActionContext) => Command | undefined {
  return ({ state: { selection }, frame }) => {
    const flight = selection?.type === 'message' ? frame.flights.find(({ id }) => id === selection.message) : undefined;
    return flight === undefined || flight.status === 'lost' ? undefined : make(flight);
  };
}

/** Selects the next message in the order sent, and pauses so that the user can act on it. */
function selectMessage({ session, state: { selection }, frame: { flights } }: ActionContext, by: 1 | -1): void {
  session.pause();
  const current = selection?.type === 'message' ? flights.findIndex(({ id }) => id === selection.message) : by > 0 ? -1 : 0;
  const next = flights[(current + by + flights.length) % flights.length];
  if (next !== undefined) session.select({ type: 'message', message: next.id });
}
