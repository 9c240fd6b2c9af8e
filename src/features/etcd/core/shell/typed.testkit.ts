import { Job } from './shell.ts';

/** Runs a line where no member can be reached, for a minute of virtual time at most. */
export function typed(line: string, input = 'a b\nc\n', millisPerStep = 100): Job {
  const world = { now: 0, connect: () => undefined };
  const job = new Job(world, line, new Map(), input);
  for (; job.exit === undefined && world.now < 60_000; world.now += millisPerStep) job.resume();
  return job;
}
