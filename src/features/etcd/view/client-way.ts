/** How the client that was typed last finds a member that answers: each try, in turn, and what it speaks there. */
import type { NodeId } from '#raft';
import type { Frame, FrameNumber, VirtualTime } from '#sim';
import { nodeAt } from '../core/index.ts';
import type { TerminalEvent } from './history.ts';

interface Try {
  readonly node: NodeId;
  /** From 1, in the order in which the client turned to them. */
  readonly number: number;
  readonly state: 'asked' | 'answered' | 'unreachable' | 'silent';
}

/** How long the way of a command that has ended can still be seen. */
const AFTERWARDS: VirtualTime = 400_000;

/** Where a command turns to. A member takes gRPC and plain HTTP at the same port; what members ask each other comes to another one. */
interface Address {
  readonly node: NodeId;
  readonly port: number;
  readonly speaks: 'gRPC' | 'HTTP';
}

const ENDPOINT = /(?:https?:\/\/)?(?:localhost|127\.0\.0\.1|n\d+):(2379|2380)/;

/** `own`: the member on which it was typed. Undefined: it asks nobody. */
export function addressOf(line: string, own: NodeId): Address | undefined {
  const [, program] = /(?:^|[\s;|(])(curl|etcdctl)\s/.exec(line) ?? [];
  if (program === undefined) return undefined;
  // Only the member knows who listens at any other address.
  if (/--endpoints[= ]/.test(line) && !ENDPOINT.test(line)) return undefined;
  const [address = 'localhost:2379', port = '2379'] =
    ENDPOINT.exec(line.replace(/--[\w-]*(?:peer-urls|initial-cluster)[= ]\S+/g, '')) ?? [];
  const node = nodeAt(address, port === '2379' ? 'client' : 'peer', own) ?? own;
  return { node, port: Number(port), speaks: program === 'curl' ? 'HTTP' : 'gRPC' };
}

const SUBCOMMAND =
  /\betcdctl\b.*?\s(put|get|del|txn|watch|lease|compact|compaction|member|endpoint|alarm|defrag|snapshot|move-leader|lock|elect)(?:\s|$)/;

/** Names a command line in one word: etcdctl's subcommand, or the program if the line has none or several. */
export function commandName(line: string): string {
  const [subcommand, other] = new Set(line.split(/(?=\betcdctl\b)/).flatMap((command) => SUBCOMMAND.exec(command)?.[1] ?? []));
  if (subcommand !== undefined && other === undefined) return subcommand;
  return /\b(?:etcdctl|curl)\b/.exec(line)?.[0] ?? line.trim().split(/\s/)[0] ?? '';
}

/** A record without a fact is a crash, which ends all of its member's commands. */
function endsJob({ fact }: TerminalEvent, job: number): boolean {
  return fact === undefined || (fact.type === 'JobEnded' && fact.job === job);
}

/** The command that was typed last, as long as its way can be seen. */
export function typedLast(told: readonly TerminalEvent[], frame: Frame, frameAt: (number: FrameNumber) => Frame) {
  const until = told.findLastIndex((each) => each.frame <= frame.number);
  const from = told.findLastIndex(({ fact }, i) => i <= until && fact?.type === 'JobStarted');
  const { node = 0, fact } = told[from] ?? {};
  if (fact?.type !== 'JobStarted') return undefined;
  const end = told.slice(from + 1, until + 1).find((each) => each.node === node && endsJob(each, fact.job));
  const isGone = end !== undefined && (end.fact === undefined || frame.time - frameAt(end.frame).time > AFTERWARDS);
  const address = isGone ? undefined : addressOf(fact.line, node);
  const isTold = told.slice(from, until + 1).some((each) => each.node === node && each.fact?.type === 'EndpointTried');
  return (
    address && {
      address,
      name: commandName(fact.line),
      hasEnded: end !== undefined,
      hasError: end?.fact?.type === 'JobEnded' && end.fact.exit !== 0,
      hasSeveral: isTold || /--endpoints[= ]\S*,/.test(fact.line),
    }
  );
}

/** One for each endpoint, the last try at it. Empty: no client is on its way at this frame. */
export function clientWay(told: readonly TerminalEvent[], frame: Frame, frameAt: (number: FrameNumber) => Frame): readonly Try[] {
  const typed = typedLast(told, frame, frameAt);
  // Who has one endpoint tells nothing of its way.
  if (typed !== undefined && !typed.hasSeveral)
    return [{ node: typed.address.node, number: 1, state: typed.hasEnded ? 'answered' : 'asked' }];
  const until = told.findLastIndex((each) => each.frame <= frame.number);
  const last = told.findLastIndex(({ fact }, i) => i <= until && fact?.type === 'EndpointTried');
  const client = told[last]?.node;
  const from = told.findLastIndex(({ fact, node }, i) => i < last && node === client && fact?.type === 'JobStarted');
  const started = told[from]?.fact;
  if (started?.type !== 'JobStarted') return [];
  const tries = new Map<NodeId, Try>();
  let number = 0;
  for (const { fact, node, frame: at } of told.slice(from, until + 1)) {
    if (node !== client) continue;
    // The member on which it was typed has started anew.
    if (fact === undefined) return [];
    if (fact.type === 'EndpointTried') {
      const isNew = fact.outcome === 'asked' || fact.outcome === 'unreachable';
      if (isNew) number += 1;
      const state = fact.outcome === 'asked' ? 'asked' : isNew ? 'unreachable' : 'silent';
      tries.delete(fact.node);
      tries.set(fact.node, { node: fact.node, number, state });
    } else if (fact.type === 'JobEnded' && fact.job === started.job) {
      if (frame.time - frameAt(at).time > AFTERWARDS) return [];
      for (const each of tries.values()) if (each.state === 'asked') tries.set(each.node, { ...each, state: 'answered' });
    }
  }
  return [...tries.values()].filter(({ node }) => node > 0 && node <= frame.nodes.length);
}
