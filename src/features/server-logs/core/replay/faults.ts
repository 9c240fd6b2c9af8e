/** Infers the faults of an incident from its logs, such as crashes, pauses, slow disks and cut links, as commands for the simulator. */
import type { Finding } from '../diagnose/finding.ts';
import type { Fact } from '../facts.ts';
import type { Member } from '../members.ts';
import { type ObservedRun, written } from '../run.ts';
import { MILLISECOND, type Micros, SECOND } from '../time.ts';

export type FaultType = 'crash' | 'restart' | 'pause' | 'resume' | 'cut' | 'heal' | 'transfer' | 'slow-disk' | 'fast-disk';

export interface Fault {
  readonly at: Micros;
  readonly type: FaultType;
  /** The members that the fault affects. */
  readonly members: readonly Member[];
  readonly commands: readonly string[];
}

/** An observed run, with the simulated node that stands for each member. */
interface NodeMapping {
  readonly run: ObservedRun;
  /** The node ID of each member that takes part in the replay. */
  readonly numbers: ReadonlyMap<Member, number>;
  /** The election timeout. */
  readonly timeout: Micros;
}

/** Returns the faults and their repairs in time order. */
export function faultsOf(mapping: NodeMapping, findings: readonly Finding[]): readonly Fault[] {
  const faults = [
    ...processFaults(mapping),
    ...transfers(mapping),
    ...cutLeaders(mapping),
    ...findings.flatMap((finding) => faultsBehind(mapping, finding)),
  ];
  return faults.sort((a, b) => a.at - b.at);
}

/** The time that a process gets between a signal and its simulated crash, in which a leader transfers its leadership. */
const SHUTDOWN_TIME = 200 * MILLISECOND;

function processFaults({ run, numbers }: NodeMapping): readonly Fault[] {
  return run.members.all.flatMap((member, i) => {
    const node = numbers.get(member);
    if (node === undefined) return [];
    // A process that failed to start never took part in Raft.
    const lifetimes = (run.lifetimes[i] ?? []).filter(({ how }) => how !== 'refused');
    return lifetimes.flatMap(({ to, how }, index): readonly Fault[] => {
      if (to === undefined) return [];
      const restartedAt = lifetimes[index + 1]?.from;
      const at = how === 'stopped' ? Math.min(to + SHUTDOWN_TIME, restartedAt ?? to + SHUTDOWN_TIME) : to;
      return faultWithRepair('crash', [member], at, restartedAt, (verb) => [`${verb} ${node}`]);
    });
  });
}

function transfers({ run, numbers }: NodeMapping): readonly Fault[] {
  return written(run, 'transfer').flatMap(({ member, fact }): readonly Fault[] => {
    const to = run.members.of(fact.to);
    const [from, next] = [member && numbers.get(member), to && numbers.get(to)];
    if (member === undefined || to === undefined || from === undefined || next === undefined) return [];
    return [{ at: fact.at, type: 'transfer', members: [member, to], commands: [`transfer-leader ${from} to ${next}`] }];
  });
}

/**
 * Returns a partition for each leader that lost its quorum and did not vote for its successor. Its side holds the members that neither
 * elected nor followed the next leader.
 */
function cutLeaders(mapping: NodeMapping): readonly Fault[] {
  const { run, numbers, timeout } = mapping;
  return written(run, 'no-quorum').flatMap(({ member: oldLeader, fact }): readonly Fault[] => {
    const next = run.elections.find(({ at, winner }) => winner !== oldLeader && at > fact.at - 2 * timeout);
    if (oldLeader === undefined || next === undefined || !numbers.has(oldLeader) || next.votes.includes(oldLeader)) return [];
    const others = [...numbers.keys()].filter((member) => next.votes.includes(member) || follows(run, member, next.winner, next.at));
    const side = [...numbers.keys()].filter((member) => !others.includes(member));
    // A partition is noticed after one or two election timeouts.
    const from = Math.min(fact.at, next.at) - 1.5 * timeout;
    return partition(mapping, side, from, firstContact(side, others, next.at));
  });
}

function follows(run: ObservedRun, member: Member, leader: Member, at: Micros): boolean {
  return member.facts.some(
    (fact) => fact.type === 'follows' && fact.at >= at - SECOND && fact.at < at + SECOND && run.members.of(fact.leader ?? '') === leader,
  );
}

/** Returns the faults that reproduce a finding, which is a diagnosis with its members and times. */
function faultsBehind(mapping: NodeMapping, { code, from, onset = from, to, members, span, isHarmless }: Finding): readonly Fault[] {
  const { numbers, timeout } = mapping;
  if (isHarmless === true) return [];
  const [first, second] = members;
  const node = first && numbers.get(first);
  if (first === undefined || node === undefined) return [];
  // A fault is noticed after one or two election timeouts.
  const begin = from - 1.5 * timeout;
  const others = [...numbers.keys()].filter((member) => member !== first);
  const end = to ?? from;
  switch (code) {
    case 'member-cut-off': {
      const side = members.filter((member) => numbers.has(member));
      const rest = others.filter((member) => !side.includes(member));
      return partition(mapping, side, begin, firstContact(side, rest, end));
    }
    case 'link-cut': {
      const other = second && numbers.get(second);
      if (second === undefined || other === undefined) return [];
      return faultWithRepair('cut', members, begin, firstContact([first], [second], end), (verb) => [`${verb} ${node} <-> ${other}`]);
    }
    case 'half-open-link':
      return faultWithRepair('cut', members, from, to, (verb) => others.map((member) => `${verb} ${node} -> ${numbers.get(member)}`));
    case 'leader-stalled':
      return faultWithRepair('pause', [first], begin, Math.max(end, onset + (span ?? 0)), (verb) => [`${verb} ${node}`]);
    case 'disk-stalled': {
      const slow = [`flush-latency ${node} ${Math.round((span ?? SECOND) / MILLISECOND)}ms`, `put load = 1 at ${node}`];
      const fast = [`flush-latency ${node} 2ms`];
      return faultWithRepair('slow-disk', [first], from - (span ?? SECOND), end, (type) => (type === 'slow-disk' ? slow : fast));
    }
    default:
      return [];
  }
}

function partition({ numbers }: NodeMapping, side: readonly Member[], from: Micros, to: Micros | undefined): readonly Fault[] {
  const nodes = side.map((member) => numbers.get(member)).join(' ');
  return faultWithRepair('cut', side, from, to, (type) => [type === 'cut' ? `partition ${nodes} | rest` : 'heal-all']);
}

const REPAIRS = { crash: 'restart', pause: 'resume', cut: 'heal', 'slow-disk': 'fast-disk' } as const;

/** Returns a fault, and its repair if it has an end. */
function faultWithRepair(
  type: keyof typeof REPAIRS,
  members: readonly Member[],
  from: Micros,
  to: Micros | undefined,
  commandsOf: (type: FaultType) => readonly string[],
): readonly Fault[] {
  const fault = (at: Micros, step: FaultType): Fault => ({ at, type: step, members, commands: commandsOf(step) });
  return to === undefined ? [fault(from, type)] : [fault(from, type), fault(Math.max(to, from), REPAIRS[type])];
}

/** Returns the first time after `after` at which a member of either side logged a message from the other side. */
function firstContact(side: readonly Member[], others: readonly Member[], after: Micros): Micros | undefined {
  const first = (writers: readonly Member[], about: readonly Member[]) =>
    writers.flatMap(({ facts }) => {
      const found = facts.find((fact) => fact.at > after && about.some((member) => member.ids.includes(senderOf(fact) ?? '')));
      return found?.at ?? [];
    });
  const all = [...first(side, others), ...first(others, side)];
  return all.length === 0 ? undefined : Math.min(...all);
}

function senderOf(fact: Fact): string | undefined {
  switch (fact.type) {
    case 'answered':
      return fact.candidate;
    case 'heard':
    case 'higher-term':
    case 'lower-term':
      return fact.from;
    case 'follows':
      return fact.leader;
    default:
      return undefined;
  }
}
