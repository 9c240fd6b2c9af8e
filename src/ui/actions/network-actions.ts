/** The actions on links and on messages in flight. */
import { type Command, deliverableFlights, type Flight, type Frame } from '#sim';
import type { Catalogue } from '#view/text';
import type { Action, ActionContext, Shortcut } from './action.ts';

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
    command: ({ frame }) => (canHeal(frame) ? { type: 'heal-all' } : undefined),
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
  deliver: {
    label: ({ actions }) => actions.deliver,
    key: 'e',
    menuLabel: ({ network }) => network.menu.short.deliver,
    barLabel: ({ network }) => network.menu.short.deliver,
    command: onMessage(({ id, status }) => (status === 'waiting' ? undefined : { type: 'deliver', message: id })),
  },
  drop: {
    label: ({ actions }) => actions.drop,
    key: 'd',
    menuLabel: ({ screen }) => screen.act.drop,
    barLabel: ({ screen }) => screen.act.drop,
    command: onMessage(({ id }) => ({ type: 'drop', message: id })),
  },
  duplicate: {
    label: ({ actions }) => actions.duplicate,
    key: 'Shift d',
    menuLabel: ({ screen }) => screen.act.duplicate,
    command: onMessage(({ id }) => ({ type: 'duplicate', message: id })),
  },
  hold: {
    label: ({ actions }) => actions.hold,
    key: 'l',
    menuLabel: holdLabel,
    barLabel: holdLabel,
    command: onMessage(({ id, status }, { manual }) =>
      status === 'waiting' || manual !== undefined ? undefined : { type: status === 'held' ? 'release' : 'hold', message: id },
    ),
  },
  manual: {
    label: ({ actions }) => actions.manual,
    key: 'Shift m',
    command: ({ frame }) => ({ type: 'manual', on: frame.manual === undefined }),
  },
  deliverAll: {
    label: ({ actions }) => actions.deliverAll,
    key: 'Shift e',
    command: ({ frame }) => (frame.manual !== undefined && deliverableFlights(frame).length > 0 ? { type: 'deliver-all' } : undefined),
  },
  dropAll: {
    label: ({ actions }) => actions.dropAll,
    key: 'Shift l',
    command: ({ frame: { manual, flights } }) =>
      manual !== undefined && flights.some(({ status }) => status !== 'lost') ? { type: 'drop-all' } : undefined,
  },
} satisfies Record<string, Shortcut>;

export const DELAY_MICROS = 10_000;

const DELAY: Action = {
  label: ({ screen }) => screen.act.delay,
  command: onMessage(({ id }, { manual }) => (manual === undefined ? { type: 'delay', message: id, micros: DELAY_MICROS } : undefined)),
};

const SHOW_DETAILS: Action = {
  label: ({ network }) => network.menu.open,
  barLabel: ({ network }) => network.menu.short.details,
  run: ({ page }) => page.openTab('details'),
};

/** The menu of the selected message, in sections. */
export const MESSAGE_MENU: readonly (readonly Action[])[] = [
  [NETWORK_ACTIONS.deliver, NETWORK_ACTIONS.drop, NETWORK_ACTIONS.hold, DELAY, NETWORK_ACTIONS.duplicate],
  [SHOW_DETAILS],
];

export function selectedFlight({ state: { selection }, frame }: ActionContext): Flight | undefined {
  return selection?.type === 'message' ? frame.flights.find(({ id }) => id === selection.message) : undefined;
}

function holdLabel({ screen }: Catalogue, context: ActionContext): string {
  return selectedFlight(context)?.status === 'held' ? screen.act.release : screen.act.hold;
}

function onMessage(make: (flight: Flight, frame: Frame) => Command | undefined): (context: ActionContext) => Command | undefined {
  return (context) => {
    const flight = selectedFlight(context);
    return flight === undefined || flight.status === 'lost' ? undefined : make(flight, context.frame);
  };
}

/** Selects the next message in the order sent, and pauses so that the user can act on it. */
function selectMessage({ session, state: { selection }, frame: { flights } }: ActionContext, by: 1 | -1): void {
  session.freeze();
  const current = selection?.type === 'message' ? flights.findIndex(({ id }) => id === selection.message) : by > 0 ? -1 : 0;
  const next = flights[(current + by + flights.length) % flights.length];
  if (next !== undefined) session.select({ type: 'message', message: next.id });
}

/** Healing does not open a link whose certificate is refused. */
export function canHeal({ links }: Frame): boolean {
  return links.some(({ refusedBy }) => refusedBy === undefined);
}
