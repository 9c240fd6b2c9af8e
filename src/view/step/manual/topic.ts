/** Narrates the commands of manual mode, and says what the user can do when nothing waits. */
import { deliverableFlights, type Frame, hasScope, LIMITS, leaderOf, type ManualCommand } from '#sim';
import type { Catalogue } from '../../text/catalogue.ts';
import { type Clauses, type Context, factOf, say, withOutcomes } from '../context.ts';
import type { Topic } from '../topic.ts';

export const MANUAL: Topic = {
  narrate: (context) => {
    const { event } = context.frame;
    const hasEffect = event.type === 'command' && event.note === undefined;
    return hasEffect && hasScope(event.command, 'manual') ? manualClauses(context, event.command) : undefined;
  },
  amend: (context, clauses) => {
    const { frame, after, text } = context;
    const isIgnored = frame.manual !== undefined && after?.state === 'StateFollower' && factOf(context, 'VoteIgnored') !== undefined;
    return isIgnored ? withOutcomes(context, clauses, text.manual.stoppedLease) : clauses;
  },
};

export function manualClauses({ frame, previous, text: { manual } }: Context, command: ManualCommand): Clauses {
  const hasEvents = frame.manual === 'busy';
  switch (command.type) {
    case 'manual':
      return say(manual.switched(command.on), manual.switchedSo(command.on));
    case 'timeout':
      return say(manual.timeout(command.node), hasEvents ? manual.timeoutSo : manual.noTimer);
    case 'deliver-all':
      return hasEvents ? say(manual.deliverAll, manual.deliverAllSo) : say(manual.nothingWaits);
    case 'drop-all': {
      const count = previous?.manual === undefined ? 0 : previous.flights.filter(({ status }) => status !== 'lost').length;
      return count > 0 ? say(manual.dropAll(count), manual.dropAllSo) : say(manual.nothingWaits);
    }
  }
}

/** Returns what the user can do next, if the run waits for a command and has no message to offer. */
export function manualHint(frame: Frame, { manual }: Catalogue): string | undefined {
  if (frame.manual === 'at-limit') return manual.atLimit(LIMITS.deliveries, LIMITS.timerEvents);
  if (frame.manual !== 'waits' || deliverableFlights(frame).length > 0) return undefined;
  if (frame.flights.some(({ status }) => status !== 'lost')) return manual.next.resume;
  if (frame.nodes.every(({ health, paused }) => health !== 'up' || paused)) return manual.next.restart;
  return leaderOf(frame)?.paused === false ? manual.next.lead : manual.next.elect;
}
