/** Reads the nodes' disks at any frame of the open run. Frames hold no bytes, so this replays a copy of the run. */
import { type DirectoryFile, type DiskPicture, directoryOf } from '#node';
import type { NodeId } from '#raft';
import type { FrameNumber } from '#sim';
import type { Scheduler } from '../state/scheduler.ts';
import type { LiveRun } from './live-run.ts';
import { Replay } from './replay.ts';

export class RunDisks {
  readonly #run: LiveRun;
  readonly #scheduler: Scheduler;
  #replay: Replay | undefined;

  constructor(run: LiveRun, scheduler: Scheduler) {
    this.#run = run;
    this.#scheduler = scheduler;
  }

  replay(): Replay {
    return new Replay(() => this.#run.simulated(), this.#scheduler);
  }

  async picture(node: NodeId, frame: FrameNumber, isWanted: () => boolean): Promise<DiskPicture | undefined> {
    if (this.#run.simulated().engine.program?.isRemote) return (await this.#run.past(frame, isWanted))?.hosts.pictureOf(node);
    this.#replay ??= this.replay();
    return this.#replay.picture(node, frame, isWanted);
  }

  /** Returns the durable files. At the head they come from the node itself, so call it from the task queue. */
  async directory(node: NodeId, frame: FrameNumber): Promise<readonly DirectoryFile[] | undefined> {
    const run = this.#run;
    const files =
      frame === run.head()
        ? await run.simulated().hosts.filesOf(node)
        : (await run.past(frame, () => true))?.hosts.durableFiles().get(node);
    return files && directoryOf(files);
  }
}
