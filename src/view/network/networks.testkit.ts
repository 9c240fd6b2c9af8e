/** Networks for the tests of shapes and of their pictures. */
import { DEFAULT_SETUP, LocalRun } from '#sim';

/** Returns the frame after the commands, in a cluster whose nodes have all started. */
export function frameAfter(voters, ...commands) {
  const world = new LocalRun({ ...DEFAULT_SETUP, voters }, 1);
  while (world.head.nodes.some(({ health }) => health !== 'up')) world.step();
  for (const command of commands) world.act(command);
  return world.head;
}

export const cut = (from, to, both = true) => ({ type: 'cut', from, to, both });

/** Cuts every link but those listed, as in "1-2 2-3". */
export function only(voters, kept) {
  const ids = Array.from({ length: voters }, (_, i) => i + 1);
  const isCut = (a, b) => a !== b && !kept.split(' ').some((link) => link === `${a}-${b}` || link === `${b}-${a}`);
  return { type: 'topology', cut: ids.flatMap((from) => ids.filter((to) => isCut(from, to)).map((to) => [from, to])) };
}
