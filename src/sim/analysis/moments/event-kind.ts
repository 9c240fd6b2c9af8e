/** Classifies key events, including those that playback gives no headline. */

import type { Frame } from '../../frame.ts';
import { lastIndexOf } from '../../log-view.ts';
import { nodeOf } from '../../role.ts';
import { nodeIn } from './happening.ts';
import { advancesRead, advancesTransfer } from './minor-events.ts';
import type { Happening, MomentType } from './moment.ts';
import { storeChanges } from './store-change.ts';

export type EventKind =
  | Exclude<MomentType, 'minor'>
  | (
      | 'command'
      | 'count-vote'
      | 'append'
      | 'persist'
      | 'acknowledge'
      | 'rejection'
      | 'learn-commit'
      | 'read-phase'
      | 'transfer-phase'
      | 'watch-event'
      | 'other'
    );

export function eventKind(previous: Frame, frame: Frame, { type }: Happening): EventKind {
  if (type !== 'minor') return type;
  const { event, facts } = frame;
  if (event.type === 'command') return 'command';
  const [before, after] = [nodeOf(previous.nodes, nodeIn(frame)), nodeOf(frame.nodes, nodeIn(frame))];
  if (before === undefined || after === undefined) return 'other';
  if (storeChanges(before.server, after.server).some(({ kind }) => kind === 'watch-event')) return 'watch-event';
  if (advancesTransfer(frame, before, after)) return 'transfer-phase';
  if (advancesRead(frame, before, after)) return 'read-phase';
  if (lastIndexOf(after.log) > lastIndexOf(before.log)) return 'append';
  if (after.commit > before.commit) return after.state === 'StateLeader' ? 'commit' : 'learn-commit';
  if (event.type === 'stored') return 'persist';
  if (facts.some((fact) => fact.type === 'VotesCounted')) return 'count-vote';
  if (event.type !== 'deliver' || event.flight.message.type !== 'MsgAppResp') return 'other';
  return event.flight.message.reject ? 'rejection' : 'acknowledge';
}
