/** Which commands a challenge allows. */
import { type Command, hasScope } from '#sim';
import type { CourseHead } from '../file/lesson.ts';
import { writeCommand } from '../file/write.ts';

/** False if the command's verb is missing from `may:`, or if the command is addressed to the `spare:` node. */
export function allowsCommand({ may, spare }: Pick<CourseHead, 'may' | 'spare'>, command: Command): boolean {
  const [verb = ''] = writeCommand(command).split(' ');
  // Manual mode and the steady client would make many challenges trivial, so a challenge has to name their commands.
  const needsName = hasScope(command, 'manual') || command.type === 'write-every';
  return (may?.includes(verb) ?? !needsName) && !('node' in command && command.node === spare);
}
