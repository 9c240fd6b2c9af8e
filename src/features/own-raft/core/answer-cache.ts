/**
 * Lets any number of runs share one instance of a program for each node. A session replays its run often, to look ahead or to branch.
 * A program's answer depends only on the lines since its start, so each such sequence is sent to the program once.
 */
import type { Program } from '#node';
import { remoteProgram } from './adapter/program-node.ts';

/** The program, behind an asynchronous channel. */
interface Channel {
  /** Sends lines in order, and resolves to the answer to the last. It is not called again before that. */
  ask(lines: readonly string[]): Promise<string>;
  /** Changes whenever the program's instances are lost. */
  generation(): number;
}

/** One line, in the tree of all sequences that were sent. */
interface Step {
  readonly line: string;
  /** Undefined for a start. */
  readonly previous: Step | undefined;
  readonly next: Map<string, Step>;
  answer?: Promise<string>;
}

export function cachedProgram(channel: Channel): Program {
  const starts = new Map<string, Step>();
  /** For each node: the last line that its instance got. */
  const positions = new Map<number, { readonly step: Step; readonly generation: number }>();
  let queue: Promise<unknown> = Promise.resolve();

  const send = (node: number, step: Step): Promise<string> => {
    const position = positions.get(node);
    const reached = position?.generation === channel.generation() ? position.step : undefined;
    const lines: string[] = [];
    for (let each: Step | undefined = step; each !== undefined && each !== reached; each = each.previous) lines.push(each.line);
    positions.set(node, { step, generation: channel.generation() });
    return channel.ask(lines.reverse());
  };

  return remoteProgram(({ id }) => {
    let last: Step | undefined;
    return (line) => {
      const previous = line.startsWith(`{"node":${id},"type":"start"`) ? undefined : last;
      const known = previous?.next ?? starts;
      const step: Step = known.get(line) ?? { line, previous, next: new Map() };
      known.set(line, step);
      last = step;
      if (step.answer === undefined) {
        step.answer = queue.then(() => send(id, step));
        queue = step.answer.catch(() => known.delete(line));
      }
      return step.answer;
    };
  });
}
