/**
 * What the marks of the picture mean, in a sentence each: for whoever points at one. A mark says its kind and, where it needs one, a
 * number: `message 12`. The node that it belongs to comes from around it.
 */

import type { NodeId } from '#raft';
import type { ClusterSetup, Flight, Frame, NodeView, VirtualTime } from '#sim';
import { lastIndexOf, nodeOf } from '#sim';
import { successorOf, timeoutMillis, timerLeft, timerMillis } from '../frame/election.ts';
import { namedType, roleOf } from '../frame/looks.ts';
import { cellText } from '../log/cell-text.ts';
import { messageSentence } from '../network/inbox.ts';
import { partitionGroups } from '../network/partition.ts';
import { badgeText, sideReason } from '../network/partition-text.ts';
import type { Catalogue } from '../text/catalogue.ts';

export interface Tip {
  /** What it is. */
  readonly title: string;
  /** What it means, or says now. */
  readonly text: string;
}

export interface Seen {
  readonly frame: Frame;
  readonly setup: ClusterSetup;
  /** Of the playhead. */
  readonly now: VirtualTime;
  readonly text: Catalogue;
}

/** Undefined for a mark that is gone. */
export function tipOf(mark: string, id: NodeId, seen: Seen): Tip | undefined {
  const [kind = '', detail = ''] = mark.split(' ');
  if (kind === 'message') return messageTip(Number(detail), seen);
  if (kind === 'client') return { title: seen.text.screen.client.title, text: seen.text.tips.client };
  if (kind === 'group') return groupTip(Number(detail), seen);
  if (kind === 'wall') return wallTip(detail, seen);
  if (kind === 'entry') return entryTip(detail, seen);
  const tell = Object.hasOwn(OF_NODE, kind) ? OF_NODE[kind as keyof typeof OF_NODE] : undefined;
  const node = nodeOf(seen.frame.nodes, id);
  return node === undefined ? undefined : tell?.(node, seen);
}

function entryTip(state: string, { text: { screen, tips } }: Seen): Tip | undefined {
  const known = state as keyof typeof tips.entry;
  return Object.hasOwn(tips.entry, state) ? { title: screen.log.state[known], text: tips.entry[known] } : undefined;
}

function groupTip(place: number, { frame, setup, text }: Seen): Tip | undefined {
  const { tips, network, screen } = text;
  const group = partitionGroups(frame, setup)[place];
  if (group === undefined) return undefined;
  const sentences = [tips.groupCan(badgeText(network, group).long), sideReason(text, frame, group)];
  return {
    title: tips.group(network.groupName(place), group.nodes),
    text: screen.sentences(sentences.filter((each) => each !== undefined)),
  };
}

function wallTip(between: string, { text: { tips, network } }: Seen): Tip {
  const [left = 0, right = 0] = between.split('-').map(Number);
  return { title: network.wall(left, right), text: tips.wall(network.groupName(left), network.groupName(right)) };
}

function messageTip(id: number, { frame, text }: Seen): Tip | undefined {
  const flight = frame.flights.find((each) => each.id === id);
  return flight && flightTip(flight, text);
}

export function flightTip({ message, status }: Flight, text: Catalogue): Tip {
  const { tips, screen } = text;
  const { from, to, entries } = message;
  const written = entries.map((entry) => cellText(text, entry)).join(', ');
  const title = screen.stage.messageName(text.messageName(namedType(message)), from, to, written);
  const says = messageSentence(message, text);
  return { title, text: status === 'flying' ? says : screen.sentences([says, tips.status[status]]) };
}

type Tell = (node: NodeView, seen: Seen) => Tip | undefined;

const OF_NODE = {
  node: (node, { frame, text }) => {
    const { tips, screen } = text;
    const newer = successorOf(frame, node);
    const role = newer === undefined ? tips.role[roleOf(node)] : tips.stale(node.term, newer.term);
    const title = `${screen.node(node.id)}: ${screen.role[roleOf(node)]}`;
    return { title, text: node.paused ? screen.sentences([role, tips.paused]) : role };
  },
  term: ({ term }, { text }) => ({ title: text.screen.term(term), text: text.tips.term }),
  timer: (node, { now, setup, text }) => {
    const { timer } = text.tips;
    if (node.state === 'StateLeader') {
      const left = Math.round((timerLeft(node, now, setup) * setup.heartbeatTick * setup.tick) / 1_000);
      return { title: timer.heartbeat, text: timer.heartbeatLeft(left) };
    }
    const left = timerMillis(node, now, setup);
    return { title: timer.title, text: left === undefined ? timer.none : timer.left(left, timeoutMillis(node, setup), node.id) };
  },
  quorum: (_node, { text: { tips } }) => ({ title: tips.timer.quorum, text: tips.timer.quorumMeans }),
  confirmations: (_node, { text: { tips, reasons } }) => ({ title: tips.majority.title, text: reasons.readQuorumSo() }),
  votes: (_node, { text: { tips } }) => ({ title: tips.majority.title, text: tips.majority.votes }),
  copies: (_node, { text: { tips } }) => ({ title: tips.majority.title, text: tips.majority.copies }),
  log: (node, { text: { tips, screen } }) => {
    const last = lastIndexOf(node.log);
    const says = last === 0 ? tips.log.none : tips.log.to(last, node.commit);
    return { title: tips.log.title, text: node.vote === 0 ? says : screen.sentences([says, tips.votedFor(node.vote, node.term)]) };
  },
  strip: (_node, { text: { tips } }) => ({ title: tips.log.title, text: tips.log.strip }),
  stable: ({ id, log, stable }, { text: { tips } }) => ({
    title: tips.flag.stable,
    text: tips.flag.stableMeans(id, Math.min(stable, lastIndexOf(log))),
  }),
  commit: ({ id, commit }, { text: { tips } }) => ({ title: tips.flag.commit, text: tips.flag.commitMeans(id, commit) }),
  applied: ({ id, applied }, { text: { tips } }) => ({ title: tips.flag.applied, text: tips.flag.appliedMeans(id, applied) }),
} satisfies Record<string, Tell>;
