/** Automatic compaction, by the leader's member alone. Times in milliseconds. */
import type { Revision } from '../api/requests.ts';
import type { ServerConfig } from './config.ts';

/** Mode revision: how often it looks. */
const LOOK_EVERY = 300_000;
const HOUR = 3_600_000;

export class Compactor {
  private readonly mode: ServerConfig['autoCompaction']['mode'];
  private readonly retention: number;
  private nextLook: number;
  /** Mode periodic: the next compaction. */
  private nextDue: number;
  private lastCompacted: Revision = 0;
  /** What was the present revision at each look of the last retention, and at the one before; oldest first. */
  private noted: readonly Revision[] = [];

  constructor({ mode, retention }: ServerConfig['autoCompaction'], now: number) {
    this.mode = mode;
    this.retention = retention;
    this.nextLook = now + this.interval;
    this.nextDue = now + retention;
  }

  /** The revision to be compacted now; 0: none. */
  due(now: number, present: Revision, leads: boolean): Revision {
    if (this.retention === 0) return 0;
    if (this.noted.length === 0) this.noted = [present];
    if (now < this.nextLook) return 0;
    this.nextLook = now + this.interval;
    const revision = this.mode === 'revision' ? present - this.retention : this.oldestNoted(now);
    this.noted = [...this.noted, present].slice(-1 - Math.round(this.retention / this.interval));
    if (!leads || revision <= 0 || revision === this.lastCompacted) return 0;
    this.lastCompacted = revision;
    return revision;
  }

  get isOn(): boolean {
    return this.retention > 0;
  }

  get interval(): number {
    return this.mode === 'revision' ? LOOK_EVERY : Math.min(this.retention, HOUR) / 10;
  }

  private oldestNoted(now: number): Revision {
    if (now < this.nextDue) return 0;
    this.nextDue = now + Math.min(this.retention, HOUR);
    return this.noted[0] ?? 0;
  }
}
