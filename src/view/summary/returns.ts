/** Records the nodes that a restart, a resume or a repair of the network has brought back, and how each has caught up. */
import type { EntryId, NodeId } from '#raft';
import {
  type ClusterSetup,
  entryAt,
  type Frame,
  type FrameNumber,
  isRunning,
  type LinkView,
  linkBetween,
  type NodeView,
  nodeOf,
} from '#sim';
import { type LinkFault, linkFaultsOf } from '../faults/link-faults.ts';
import { configurationOf, isVoter } from '../network/reach.ts';
import type { Commits } from './commits.ts';
import type { CatchUp, NodeReturn } from './facts.ts';

/** The faults that keep entries from a node. */
const BLOCKING: readonly LinkFault[] = ['cut', 'hold', 'drops', 'holds'];
/** Under steady writes, a follower's log trails the leader's by up to this many entries. */
export const WRITES_UNDER_WAY = 2;

interface ReturnRecord {
  readonly frame: FrameNumber;
  /** It lacked a committed entry when it returned. */
  readonly wasBehind: boolean;
  /** The step at which it next installed a snapshot. */
  installed?: FrameNumber;
}

/** Each node's returns ascend by frame. */
export class Returns {
  readonly #commits: Commits;
  readonly #setup: ClusterSetup;
  readonly #byNode = new Map<NodeId, ReturnRecord[]>();

  constructor(commits: Commits, setup: ClusterSetup) {
    this.#commits = commits;
    this.#setup = setup;
  }

  add(previous: Frame, frame: Frame): void {
    const { event, facts, number } = frame;
    if (event.type === 'command' && event.note === undefined) {
      const { command } = event;
      if (command.type === 'restart' || command.type === 'resume') this.#addReturn(frame, command.node);
      else if (frame.links !== previous.links) for (const node of this.#reconnected(previous, frame)) this.#addReturn(frame, node);
    }
    if (event.type === 'origin' || !facts.some(({ type }) => type === 'SnapshotInstalled')) return;
    const latest = this.#byNode.get(event.node)?.at(-1);
    if (latest !== undefined) latest.installed ??= number;
  }

  /** Returns the latest return in the range of each member that runs at its end, unless it had nothing to catch up on. */
  between(from: FrameNumber, to: Frame): readonly NodeReturn[] {
    const conf = configurationOf(to);
    const members = to.nodes.filter(({ id }) => isVoter(conf, id) || conf.learners.includes(id));
    return members.filter(isRunning).flatMap((node) => {
      const record = this.#byNode.get(node.id)?.findLast(({ frame }) => frame <= to.number);
      if (record === undefined || record.frame <= from) return [];
      const catchUp = this.#catchUpOf(node, record, to);
      return catchUp === undefined ? [] : { frame: record.frame, node: node.id, catchUp };
    });
  }

  #catchUpOf(node: NodeView, record: ReturnRecord, { number, steady }: Frame): CatchUp | undefined {
    const slack = steady?.every ? WRITES_UNDER_WAY : 0;
    if (!covers(node, this.#commits.highestAt(record.frame)) || !covers(node, this.#commits.highestAt(number, slack))) return 'behind';
    if (record.installed !== undefined && record.installed <= number) return 'snapshot';
    return record.wasBehind ? 'entries' : undefined;
  }

  #addReturn(frame: Frame, id: NodeId): void {
    const node = nodeOf(frame.nodes, id);
    if (!isRunning(node)) return;
    const records = this.#byNode.get(id) ?? [];
    records.push({ frame: frame.number, wasBehind: !covers(node, this.#commits.highestAt(frame.number)) });
    this.#byNode.set(id, records);
  }

  /** Returns the ends of the links that a command has opened. A command that also blocks a link is no repair. */
  #reconnected(previous: Frame, frame: Frame): ReadonlySet<NodeId> {
    const blocks = (link: LinkView | undefined): boolean =>
      link !== undefined && linkFaultsOf(link, this.#setup).some((fault) => BLOCKING.includes(fault));
    const blockedOnlyIn = (own: Frame, other: Frame): readonly LinkView[] =>
      own.links.filter((link) => blocks(link) && !blocks(linkBetween(other.links, link.from, link.to)));
    const opened = blockedOnlyIn(frame, previous).length > 0 ? [] : blockedOnlyIn(previous, frame);
    return new Set(opened.flatMap(({ from, to }) => [from, to]));
  }
}

/** Returns true if the node's log or its snapshot has the committed entry. */
export function covers({ log }: NodeView, { index, term }: EntryId): boolean {
  return index <= log.snapshot.index || entryAt(log, index)?.term === term;
}
