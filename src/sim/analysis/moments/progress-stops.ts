/**
 * The changes of a leader's record of a follower that Step stops at, where the picture shows progress states. They are no key events, so
 * scenes, outcomes and playback do not know them.
 */

import type { ProgressView } from '#node';
import type { NodeId, ProgressState } from '#raft';
import type { FrameNumber } from '../../command.ts';
import type { Frame } from '../../frame.ts';
import { lastAtMost } from '../../ordered.ts';
import { nodeOf } from '../../role.ts';
import { nodeIn } from './happening.ts';

export interface ProgressChange {
  readonly leader: NodeId;
  readonly follower: NodeId;
  readonly from: ProgressState;
  /** It equals `from` if the follower's window has filled. */
  readonly to: ProgressState;
}

/** What has happened to a follower under one leader. */
interface Standing {
  /** It has left replicate, needed a snapshot or rejected a probe. Until then, finding its match is a new leader's routine. */
  wasTroubled: boolean;
  /** A small window fills at every write, so only the first time since the follower's last change of state counts. */
  wasFull: boolean;
}

export class ProgressStops {
  /** Ascending, starting with 0. */
  readonly #frames: FrameNumber[] = [0];
  readonly #changes = new Map<FrameNumber, readonly ProgressChange[]>();
  readonly #standings = new Map<string, Standing>();

  /** Takes the next frame of the run. */
  add(previous: Frame, frame: Frame): void {
    const [before, after] = [nodeOf(previous.nodes, nodeIn(frame)), nodeOf(frame.nodes, nodeIn(frame))];
    if (before?.state !== 'StateLeader' || after?.state !== 'StateLeader' || before.progress === after.progress) return;
    const changes = after.progress.flatMap((peer, position): ProgressChange | [] => {
      const old = before.progress[position];
      const matters = old?.id === peer.id && peer.id !== after.id && this.#matters(old, peer, after.term);
      return matters ? { leader: after.id, follower: peer.id, from: old.state, to: peer.state } : [];
    });
    if (changes.length === 0) return;
    this.#frames.push(frame.number);
    this.#changes.set(frame.number, changes);
  }

  at(frame: FrameNumber): readonly ProgressChange[] {
    return this.#changes.get(frame) ?? [];
  }

  after(frame: FrameNumber): FrameNumber | undefined {
    return this.#frames[this.#positionOf(frame) + 1];
  }

  /** Returns 0 if there is none. */
  before(frame: FrameNumber): FrameNumber {
    return this.#frames[this.#positionOf(frame - 1)] ?? 0;
  }

  #positionOf(frame: FrameNumber): number {
    return lastAtMost(this.#frames.length, (position) => this.#frames[position] as FrameNumber, frame);
  }

  #matters(old: ProgressView, peer: ProgressView, term: number): boolean {
    const hasFilled = peer.inflightFull && !old.inflightFull;
    if (old.state === peer.state && peer.next >= old.next && !hasFilled) return false;
    const key = `${term} ${peer.id}`;
    const standing = this.#standings.get(key) ?? { wasTroubled: false, wasFull: false };
    this.#standings.set(key, standing);
    if (old.state !== peer.state) {
      standing.wasTroubled ||= old.state !== 'StateProbe' || peer.state !== 'StateReplicate';
      standing.wasFull = false;
      return standing.wasTroubled;
    }
    standing.wasTroubled ||= peer.next < old.next;
    if (!hasFilled || standing.wasFull || peer.state !== 'StateReplicate') return false;
    standing.wasFull = true;
    return true;
  }
}
