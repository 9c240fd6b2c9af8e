/** The headline of a moment: what people would say of it, of what has happened up to the frame shown. */

import type { Message, NodeId } from '#raft';
import { type Command, entryAt, type Frame, type FrameNumber, type Happening, type Moment, nodeOf } from '#sim';
import { voteCount } from '../frame/election.ts';
import { namedType } from '../frame/looks.ts';
import { commandText } from '../log/cell-text.ts';
import { discardedHeadline, discardedWrites } from '../narrate/discarded.ts';
import { groupsOf } from '../network/partition.ts';
import type { FirstPageCatalogue } from '../text/catalogue.ts';
import type { MessageNamer } from '../text/message-names.ts';

/** Letters of a client's command that a headline has room for. */
const MOST = 20;

/** `frameAt` gives the frame with that number. */
export function headline(text: FirstPageCatalogue, moment: Moment, frameAt: (number: FrameNumber) => Frame, cursor: FrameNumber): string {
  const words = text.story.headline;
  const parts = moment.parts.filter(({ frame }) => frame <= cursor);
  const shown = parts.length > 0 ? parts : moment.parts.slice(0, 1);
  const [first, last] = [shown[0] as Happening, shown.at(-1) as Happening];
  const { node, other, term, op } = first;
  const ids = [...new Set(shown.map((part) => part.node))].sort((a, b) => a - b);
  const what = op === undefined ? '' : commandText(text, op, MOST);
  const discarded = shown.flatMap(({ type, frame }) => (type === 'repair' ? discardedWrites(frameAt(frame), frameAt(frame - 1)) : []));
  if (discarded.length > 0) return discardedHeadline(text, discarded) ?? '';
  switch (moment.type) {
    case 'violation':
      return first.property === undefined ? '' : words.violation(first.property, text.screen.property[first.property]);
    case 'win':
      // A row of given logs can start as the leader, without an election.
      if (frameAt(first.frame).event.type === 'boot') return words.startsAsLeader(node);
      return other > 0 ? words.twoLeaders(node) : words.win(node, first.have, first.of);
    case 'vote':
      return votes(text, shown, ids, frameAt(cursor));
    case 'crash':
      return other > 0 && ids.length === 1 ? words.leaderCrash(node) : words.crash(ids);
    case 'partition':
      return words.partition(groupsOf(frameAt(last.frame).nodes.length, frameAt(last.frame).links));
    case 'heal':
      return words.heal(frameAt(last.frame).links.every(({ cut }) => !cut));
    case 'step-down':
      return frameAt(first.frame).facts.some(({ type }) => type === 'QuorumLost') ? words.noQuorum(node) : words.stepDown(node, term);
    case 'write':
      return words.write(what, node);
    case 'commit':
      return words.commit(what, first.have, first.of);
    case 'store':
      return words.store(holdersOf(first, frameAt(first.frame), frameAt(cursor)), what);
    case 'configuration': {
      const conf = nodeOf(frameAt(first.frame).nodes, node)?.conf;
      return words.configuration(conf?.voters ?? [], conf?.learners ?? [], (conf?.votersOutgoing.length ?? 0) > 0);
    }
    case 'fault':
    case 'network':
      return changed(text, shown, frameAt);
    case 'split': {
      const fact = frameAt(first.frame).facts.find(({ type }) => type === 'SplitOff');
      return fact?.type === 'SplitOff' ? words.split(fact.key) : '';
    }
    case 'transfer':
      return words.transfer(first.command?.type === 'transfer-leader' ? first.command.to : node);
    case 'typed':
      return first.command?.type === 'run' ? words.typed(node, commandLine(first.command.line)) : '';
    case 'printed':
      return printed(text, last, frameAt);
    case 'writes': {
      const committed = shown.filter(({ type }) => type === 'commit').length;
      return committed > 0 || last.type !== 'printed' ? words.writes(committed) : printed(text, last, frameAt);
    }
    case 'minor':
      return '';
    case 'no-majority':
      return words.noMajority(last.term);
    default:
      return simple(text, moment.type, { ids, node, other, term });
  }
}

/** Returns the nodes that have the entry on disk in the frame `now`, including the leader. */
function holdersOf({ node, index }: Happening, { nodes }: Frame, now: Frame): readonly NodeId[] {
  const holder = nodeOf(nodes, node);
  const term = holder && entryAt(holder.log, index)?.term;
  const holders = now.nodes.filter(
    ({ log, stable }) => log.snapshot.index >= index || (stable >= index && entryAt(log, index)?.term === term),
  );
  return holders.map(({ id }) => id);
}

/** While the candidate's tally is on the stage, the headline gives the same count. */
function votes({ story }: FirstPageCatalogue, parts: readonly Happening[], voters: readonly NodeId[], frame: Frame): string {
  const { other, term } = parts[0] as Happening;
  const candidate = nodeOf(frame.nodes, other);
  const count = candidate?.term === term ? voteCount(frame, candidate) : undefined;
  const [ring, outgoing] = count === undefined || count.pre ? [] : count.rings;
  if (ring === undefined) return story.headline.vote(voters, other);
  if (outgoing !== undefined) return story.headline.votesJoint(other);
  return story.headline.votesCounted(other, ring.granted, ring.needed);
}

type Change = (command: Command, message: Message | undefined, nameOf: MessageNamer) => string;

/** What was done to a disk, a clock, a link or a message. */
function changed(
  { changes, messageName }: FirstPageCatalogue,
  parts: readonly Happening[],
  frameAt: (number: FrameNumber) => Frame,
): string {
  const { command, frame } = parts.at(-1) as Happening;
  if (command === undefined) return '';
  // The same on all links to one node is one thing.
  const isSame = (each: Command | undefined) => each?.type === command.type && 'to' in each && 'to' in command && each.to === command.to;
  const isShared = parts.length > 1 && parts.every((part) => isSame(part.command));
  const told = (isShared ? { ...command, from: 0 } : command) as Command;
  const message = 'message' in command ? frameAt(frame - 1).flights.find(({ id }) => id === command.message)?.message : undefined;
  return (
    (changes as Partial<Record<Command['type'], Change>>)[command.type]?.(
      told,
      message && { ...message, type: namedType(message) },
      messageName,
    ) ?? ''
  );
}

/** Words and letters of a command or an answer that a headline has room for. */
const ROOM = { words: 5, letters: 44 } as const;

function oneLine(lines: string): string {
  const words = lines.trim().split(/\s+/);
  const line = words.slice(0, ROOM.words).join(' ');
  return words.length > ROOM.words || line.length > ROOM.letters ? `${line.slice(0, ROOM.letters)}…` : line;
}

/** Where a line is too long, the options in front of etcdctl's subcommand are left out first. */
const commandLine = (line: string): string =>
  oneLine(oneLine(line) === line ? line : line.replace(/etcdctl( +--(endpoints |[\w-]+=)\S+)+/, 'etcdctl …'));

function printed({ story }: FirstPageCatalogue, { frame, node }: Happening, frameAt: (number: FrameNumber) => Frame): string {
  const fact = frameAt(frame).facts.find(({ type }) => type === 'Printed');
  if (fact?.type !== 'Printed') return '';
  return fact.text.startsWith('+-') ? story.headline.printedTable(node) : story.headline.printed(node, oneLine(fact.text));
}

type Simple = Exclude<
  Moment['type'],
  | ('violation' | 'win' | 'crash' | 'partition' | 'heal' | 'step-down' | 'write' | 'commit' | 'store' | 'vote')
  | ('configuration' | 'fault' | 'network' | 'split' | 'transfer' | 'typed' | 'printed' | 'writes' | 'no-majority' | 'minor')
>;

interface Who {
  readonly ids: readonly NodeId[];
  readonly node: NodeId;
  readonly other: NodeId;
  readonly term: number;
}

function simple({ story }: FirstPageCatalogue, type: Simple, { ids, node, other, term }: Who): string {
  const words = story.headline;
  const said: Record<Simple, () => string> = {
    stop: () => words.stop(node),
    candidate: () => words.candidate(ids),
    'split-vote': () => words.splitVote(term),
    restart: () => words.restart(node),
    repair: () => words.repair(ids),
    installed: () => words.installed(node),
    pause: () => words.pause(node),
    resume: () => words.resume(node),
    machine: () => words.machine,
    'pre-candidate': () => words.preCandidate(node),
    'snapshot-sent': () => words.snapshotSent(other),
    'change-proposed': () => words.changeProposed(node),
    read: () => words.read(node),
    retry: () => words.retry(node),
    'gave-up': () => words.gaveUp,
    refusal: () => words.refusal(ids, other),
    'term-commit': () => words.termCommit(term),
    mismatch: () => words.mismatch(node),
    compaction: () => words.compaction,
  };
  return said[type]();
}
