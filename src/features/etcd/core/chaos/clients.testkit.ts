/** What clients type at the members of an etcd cluster, what they are told, and who of them holds the lock. */
import { NEVER, type Operation, type OperationResult } from '#proof';
import type { NodeId } from '#raft';
import type { Command, Frame, LocalRun } from '#sim';

export type Purpose =
  /** One call, which the history of calls has. */
  | { readonly type: 'call'; readonly op: Operation['op'] }
  /** Goes on until the member is gone. */
  | { readonly type: 'watch' | 'lock' }
  /** A key that lives as long as its lease. */
  | { readonly type: 'lease' };

export interface Typed {
  readonly node: NodeId;
  readonly job: number;
  readonly purpose: Purpose;
  readonly asked: number;
  ended: number;
  printed: string;
  exit: number | undefined;
  /** Ctrl-C was pressed: a lock is not held any more, though the command may still wait to be told so. */
  isLeft: boolean;
}

export const LOCK = 'lock';
/** Keys that live as long as a lease that nobody renews. */
export const LEASED = 'leased';

export class Clients {
  readonly run: LocalRun;
  readonly all: Typed[] = [];
  /** Rules of locks that were broken, in words; each once. */
  readonly broken = new Set<string>();
  /** How often somebody was given the lock. */
  locked = 0;
  private readonly jobs = new Map<string, Typed>();

  constructor(run: LocalRun) {
    this.run = run;
  }

  act(command: Command, purpose?: Purpose): void {
    const left = command.type === 'interrupt' ? this.jobs.get(`${command.node} ${command.job}`) : undefined;
    if (left !== undefined) left.isLeft = true;
    this.run.act(command);
    const job = this.run.head.facts.find((fact) => fact.type === 'JobStarted')?.job;
    if (command.type === 'run' && job !== undefined && purpose !== undefined) {
      const typed = {
        node: command.node,
        job,
        purpose,
        asked: this.run.head.number,
        ended: NEVER,
        printed: '',
        exit: undefined,
        isLeft: false,
      };
      this.all.push(typed);
      this.jobs.set(`${command.node} ${job}`, typed);
    }
    this.listen(this.run.head);
  }

  /** False: a property is broken, and the run stands still. */
  step(): boolean {
    if (this.run.step() === undefined || this.run.head.violations.length > 0) return false;
    this.listen(this.run.head);
    return true;
  }

  /** Those that go on at a member, of one kind. */
  busy(type: Purpose['type'], node?: NodeId): readonly Typed[] {
    return [...this.jobs.values()].filter((typed) => typed.purpose.type === type && (node === undefined || typed.node === node));
  }

  private listen(frame: Frame): void {
    const { event, facts, number } = frame;
    const node = 'node' in event ? event.node : 0;
    // Whatever ran there is gone.
    if (event.type === 'boot') for (const key of [...this.jobs.keys()]) if (key.startsWith(`${node} `)) this.jobs.delete(key);
    for (const fact of facts) {
      const typed = 'job' in fact ? this.jobs.get(`${node} ${fact.job}`) : undefined;
      if (typed === undefined) continue;
      if (fact.type === 'Printed') {
        typed.printed += fact.text;
        if (typed.purpose.type === 'lock' && leaseOf(typed) !== undefined) this.lockGiven(frame);
      }
      if (fact.type === 'JobEnded') {
        typed.exit = fact.exit;
        typed.ended = number;
        this.jobs.delete(`${node} ${fact.job}`);
      }
    }
  }

  /** Leases only end, so two can hold a lock at once only from when one of them is given it. */
  private lockGiven({ nodes, number }: Frame): void {
    this.locked += 1;
    // Who has applied most knows which leases live.
    const [first] = nodes.filter(({ server }) => server !== undefined).toSorted((a, b) => b.applied - a.applied);
    const living = new Set(first?.server?.leases.map(({ id }) => id));
    const holders = this.busy('lock').flatMap((typed) => (typed.isLeft ? [] : (leaseOf(typed) ?? [])));
    const both = holders.filter((lease) => living.has(lease));
    if (both.length > 1) this.broken.add(`step ${number}: the lock has ${both.length} holders whose leases live (${both.join(', ')})`);
  }

  /** Leases that had a key and that nobody renewed: by the end of a storm they have ended. */
  get leases(): number {
    return this.all.filter(({ purpose, exit }) => purpose.type === 'lease' && exit === 0).length;
  }

  /** As the checker knows them; a read that has failed says nothing. */
  get history(): readonly Operation[] {
    return this.all.flatMap(({ purpose, asked, ended, printed, exit }, call) => {
      if (purpose.type !== 'call' || (purpose.op.type === 'get' && exit !== 0)) return [];
      const { op } = purpose;
      const result = exit === 0 ? resultOf(op, printed) : ({ type: 'unknown' } as const);
      return { call, op, asked, ended: exit === 0 ? ended : NEVER, result };
    });
  }
}

/** Of whoever has been given the lock: its key ends with its lease, which has 16 digits in what a member shows. */
function leaseOf({ printed }: Typed): string | undefined {
  const [, lease] = new RegExp(`^${LOCK}/([0-9a-f]+)$`, 'm').exec(printed) ?? [];
  return lease?.padStart(16, '0');
}

function resultOf(op: Operation['op'], printed: string): OperationResult {
  const lines = printed.split('\n');
  if (op.type === 'cas') return lines[0] === 'SUCCESS' ? { type: 'found', value: op.expect } : { type: 'mismatch' };
  // OK, or nothing; then the key, and its value before or now.
  const place = lines.indexOf(op.key);
  return { type: 'found', value: place < 0 ? null : (lines[place + 1] ?? '') };
}
