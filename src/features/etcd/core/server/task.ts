/**
 * Work that goes on over time, without a promise: a task yields whenever it waits, and looks again when it is resumed. So time is whoever
 * resumes it, and the same world gives the same course.
 *
 * With what it yields a task says how to see whether it can go on. Whoever resumes it asks that first (`Running` does), so one that waits costs
 * a look, however deep in other tasks it stands.
 */
export type Task<T> = Generator<Wake | undefined, T, undefined>;

/** Looks whether the task can go on. Undefined: it always can. */
type Wake = () => boolean;

/** A task that somebody resumes. */
export class Running<T> {
  /** Undefined: it has not come to its end. */
  result: { readonly value: T } | undefined;
  private readonly task: Task<T>;
  private wake: Wake | undefined;
  /** Found to be true, and not used yet: what was looked for may be taken by looking. */
  private isAwake = true;

  constructor(task: Task<T>) {
    this.task = task;
  }

  isReady(): boolean {
    if (this.result !== undefined) return false;
    this.isAwake ||= this.wake === undefined || this.wake();
    return this.isAwake;
  }

  /** True: it has gone on. */
  resume(): boolean {
    if (!this.isReady()) return false;
    const { done, value } = this.task.next();
    if (done) this.result = { value };
    else this.wake = value;
    this.isAwake = false;
    return true;
  }

  /** Gives it up; nobody may ask for its result then. */
  end(): void {
    this.task.return(undefined as never);
    this.result = { value: undefined as never };
  }
}

/** Tasks under way, resumed in the order in which they were started. */
export class Tasks {
  private running: readonly Running<void>[] = [];
  private hasStarted = false;

  get isEmpty(): boolean {
    return this.running.length === 0;
  }

  start(task: Task<void>): Running<void> {
    const running = new Running(task);
    running.resume();
    this.hasStarted = true;
    if (running.result === undefined) this.running = [...this.running, running];
    return running;
  }

  isReady(): boolean {
    return this.running.some((each) => each.isReady());
  }

  /** Each that can goes on. True: one has, or was started since the last time. */
  resume(): boolean {
    const { running } = this;
    let hasMoved = this.hasStarted;
    this.hasStarted = false;
    // What is started meanwhile comes after them, the next time.
    for (const each of running) if (each.resume()) hasMoved = true;
    if (hasMoved) this.running = this.running.filter(({ result }) => result === undefined);
    return hasMoved;
  }
}

/** Looks again and again until there is something, or `isLate` says that it was too long. */
export function* waitFor<T>(look: () => T | undefined, isLate: () => boolean = () => false): Task<T | undefined> {
  let found: T | undefined;
  const isOver = () => {
    found = look();
    return found !== undefined || isLate();
  };
  if (!isOver()) yield isOver;
  return found;
}

/** What comes of it; undefined: it took too long, and was given up. */
export function* untilLate<T>(task: Task<T>, isLate: () => boolean): Task<T | undefined> {
  const running = new Running(task);
  try {
    for (;;) {
      running.resume();
      if (running.result !== undefined) return running.result.value;
      if (isLate()) return undefined;
      yield () => running.isReady() || isLate();
    }
  } finally {
    // Also when this task is itself given up.
    if (running.result === undefined) running.end();
  }
}
