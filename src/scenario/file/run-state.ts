/** The pending work of a file that is being played, and the error that ends its run. */
import type { NodeId } from '#raft';
import type { FrameNumber } from '#sim';
import type { Claim } from './expect.ts';
import type { Ask } from './lesson.ts';
import type { FileStep } from './read.ts';
import type { RunTroubleCode } from './run-result.ts';
import type { Moment } from './timing.ts';

/** `scene`: the index of the scene that asks it. */
export interface OpenQuestion {
  readonly ask: Ask;
  readonly line: number;
  readonly frame: FrameNumber;
  readonly scene: number;
  readonly decider?: NodeId;
}

/** Work for a given frame, with the names and the region of the step that asked for it. */
export interface Deferred {
  readonly line: number;
  readonly frame: FrameNumber;
  readonly names: Map<string, NodeId>;
  readonly region: number | undefined;
  readonly work: () => void;
}

export class Trouble extends Error {
  readonly code: RunTroubleCode;
  readonly found: string;
  /** Another line than that of the step. */
  readonly line: number | undefined;

  constructor(code: RunTroubleCode, found = '', line?: number) {
    super(code);
    this.code = code;
    this.found = found;
    this.line = line;
  }
}

export function giveUp(code: RunTroubleCode, found: string): never {
  throw new Trouble(code, found);
}

/** Returns a step's moment, in which `when answered` ends the run once a client gives up. A dropped request fails only if it is measured. */
export function failingWithRequests({ moment, action }: Pick<FileStep, 'moment' | 'action'>): Moment {
  if (moment.type !== 'when' || moment.claim.requests === undefined) return moment;
  const claim: Claim = (frame, who) => {
    for (const { status, result } of moment.claim.requests?.(frame) ?? []) {
      const isDropped = result?.ok === false && result.reason === 'dropped';
      if (status === 'unknown' || (isDropped && action.type === 'measure')) giveUp('request-failed', '');
    }
    return moment.claim(frame, who);
  };
  return { ...moment, claim: Object.assign(claim, moment.claim) };
}
