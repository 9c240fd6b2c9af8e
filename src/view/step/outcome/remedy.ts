/** The remedy of an outcome, as a sentence and as a button. */
import { type Command, type Frame, isRunning } from '#sim';
import type { RequestFate } from '../../summary/facts.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import type { Repair, SettledState } from './outcome.ts';
import { requestName } from './request-text.ts';

export interface RemedyButton {
  readonly label: string;
  /** `write` stands for the page's next write at the leader. */
  readonly commands: readonly Command[] | 'write';
}

const GOALS: Partial<Record<SettledState['type'], 'stepDown' | 'catchUp'>> = { 'stale-leader': 'stepDown', behind: 'catchUp' };

export function remedyText(state: SettledState, frame: Frame, requests: readonly RequestFate[], text: Catalogue): string | undefined {
  const { remedy, type } = state;
  const words = text.outcome;
  if (remedy === undefined) return undefined;
  if (remedy === 'heartbeat') return words.heartbeatHelps;
  if (remedy === 'write')
    return { 'extra-entry': words.writeReplaces, 'commit-unknown': words.writeConfirms }[type as string] ?? words.writeCommits;
  const advice = words.repair(remedy, frame.manual !== undefined, GOALS[type] ?? 'commit');
  const isReached = (id: number): boolean => isRunning(frame.nodes[id - 1]);
  const doomed = requests.findLast(
    ({ superseded, isRetrying, holders, kind }) =>
      superseded && !isRetrying && kind.type === 'write' && holders.length > 0 && holders.every(isReached),
  );
  return doomed && type === 'stale-leader' ? text.screen.sentences([advice, words.discards(requestName(doomed, text))]) : advice;
}

export function remedyButton(state: SettledState, text: Catalogue): RemedyButton | undefined {
  const { remedy } = state;
  if (remedy === undefined) return undefined;
  if (remedy === 'write') return { label: text.story.acts.write, commands: 'write' };
  if (remedy !== 'heartbeat') return { label: text.outcome.repairButton(remedy), commands: commandsOf(remedy) };
  if (!('leader' in state)) return undefined;
  return { label: text.outcome.heartbeatButton, commands: [{ type: 'timeout', node: state.leader.id }] };
}

function commandsOf({ restart, resume, heals }: Repair): readonly Command[] {
  return [
    ...restart.map((node): Command => ({ type: 'restart', node })),
    ...resume.map((node): Command => ({ type: 'resume', node })),
    ...(heals ? [{ type: 'heal-all' } as const] : []),
  ];
}
