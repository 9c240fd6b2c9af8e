/** Checks what became of a command that a file has given. */
import type { Command, FrameEvent } from '#sim';
import { exceedsLegacyChange } from './command.ts';
import type { RunWarning } from './run-result.ts';
import { giveUp } from './run-state.ts';
import { writeCommand } from './write.ts';

/** Ends the run if the cluster lacks the command. Otherwise returns the reason for a warning, if there is one. */
export function checkCommand(command: Command, event: FrameEvent): RunWarning['reason'] | undefined {
  const note = event.type === 'command' ? event.note : undefined;
  if (note === undefined) return exceedsLegacyChange(command) ? 'legacy-change' : undefined;
  const [verb = ''] = writeCommand(command).split(' ');
  if (note === 'not-in-figure-2') return giveUp('not-in-paper', verb);
  return note === 'no-manual-mode' || note === 'no-steady-client' ? giveUp(note, verb) : note;
}
