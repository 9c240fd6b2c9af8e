/** Starts, crashes, faults of disks, clocks and links, and violated properties. */

import type { Message, NodeId } from '#raft';
import type { Command, Frame } from '#sim';
import { nodeOf } from '#sim';
import { namedType } from '../../frame/looks.ts';
import { groupsOf } from '../../network/partition.ts';
import type { MessageNamer } from '../../text/message-names.ts';
import { type Clauses, type Context, factOf, say } from '../context.ts';
import { propertyLabel } from '../harm.ts';
import { type Mark, note, tag } from '../mark.ts';
import { restoreText } from '../snapshots/paper.ts';
import type { MarkContext, StepGroup, Topic } from '../topic.ts';
import { reportSo } from './commands.ts';
import { failureText } from './failure-text.ts';
import { recoverySteps } from './recovery-text.ts';

export const FAULTS: Topic = {
  narrate: (context) => {
    const { frame, t, id, text } = context;
    const { event } = frame;
    const stopped = ['boot', 'deliver', 'stored'].includes(event.type) ? factOf(context, 'Stopped') : undefined;
    if (stopped !== undefined) return say(t.stopped(id), failureText(text, stopped.failure));
    if (event.type === 'origin') return say(t.origin(frame.nodes.length));
    if (event.type === 'boot') return { ...narrateBoot(context), effect: restoreText(context) };
    return event.type === 'feedback' ? narrateFeedback(context, event) : undefined;
  },
  subject: ({ frame, command }) => {
    if (command?.type === 'add-machine') return { nodes: [frame.nodes.length] };
    if (command?.type === 'resume') return { nodes: [command.node] };
    if (command !== undefined && 'from' in command && 'to' in command) return { nodes: [command.from, command.to] };
    return frame.event.type === 'boot' ? { nodes: [] } : undefined;
  },
  marks: (context) => [...restartMarks(context), ...reconnectionMarks(context)],
  summaries: {
    violation: ({ headline, text, first: { property } }) =>
      property === undefined ? '' : headline.violation(property, propertyLabel(text, property)),
    crash: ({ headline, ids, first }) => (first.other > 0 && ids.length === 1 ? headline.leaderCrash(first.node) : headline.crash(ids)),
    stop: ({ headline, first }) => headline.stop(first.node),
    restart: ({ run, headline, first: { frame, node } }) =>
      nodeOf(run.frame(frame).nodes, node)?.failure === undefined ? headline.restart(node) : headline.stop(node),
    pause: ({ headline, first }) => headline.pause(first.node),
    resume: ({ headline, first }) => headline.resume(first.node),
    partition: ({ run, headline, last }) => headline.partition(groupsOf(run.frame(last.frame).nodes.length, run.frame(last.frame).links)),
    heal: ({ run, headline, last }) => headline.heal(run.frame(last.frame).links.every(({ cut }) => !cut)),
    fault: changeSummary,
    network: changeSummary,
  },
};

function restartMarks({ event }: MarkContext): readonly Mark[] {
  const { before, after, command } = event ?? {};
  if (command?.type === 'resume') return [recoveryTag(command.node, 'resumed')];
  if (before === undefined || after?.health !== 'up' || before.incarnation === 0 || before.incarnation === after.incarnation) return [];
  return [recoveryTag(after.id, 'restarted')];
}

/** When a partition heals, marks the nodes that were outside its largest group. */
function reconnectionMarks({ frame: { nodes, links }, previous }: MarkContext): readonly Mark[] {
  if (previous === undefined || previous.links === links || links.some(({ cut }) => cut)) return [];
  const groups = groupsOf(nodes.length, previous.links).toSorted((a, b) => b.length - a.length);
  return groups
    .slice(1)
    .flat()
    .filter((id) => nodeOf(nodes, id)?.health === 'up')
    .flatMap((id) => [
      note(id, ({ marks }) => marks.reconnected, { isTransient: true, explain: ({ tips }) => tips.notes.reconnected }),
      recoveryTag(id, 'reconnected'),
    ]);
}

function recoveryTag(node: NodeId, word: 'restarted' | 'resumed' | 'reconnected'): Mark {
  return tag(node, 'status', ({ marks }) => [marks[word]], { tone: 'subject', isTransient: true });
}

function narrateBoot(context: Context): Clauses {
  const { t, id, after } = context;

  if (after?.state === 'StateLeader') return say(context.text.story.sentence(context.text.story.headline.startsAsLeader(id)));
  const recovered = factOf(context, 'Recovered');
  if (recovered === undefined || after === undefined || after.incarnation <= 1) return say(t.booted(id), t.bootedBecause());
  return say(
    t.recovered(id, recovered.last, recovered.term),
    context.text.screen.sentences(recoverySteps(context.text, recovered, after.commit)),
    t.recoveredSo(),
  );
}

/** The transport tells the sender of a snapshot how that ended, or that a connection is broken. */
function narrateFeedback(context: Context, event: Extract<Frame['event'], { readonly type: 'feedback' }>): Clauses {
  const { t, after, text } = context;
  if (event.lost !== undefined) {
    const told = text.faults.told.unreachable(event.node, event.peer);
    if (factOf(context, 'WokeUp') !== undefined)
      return say(told, text.reasons.notHeard(), text.facts.WokeUp({ type: 'WokeUp' }, text.messageName));
    return say(told, text.reasons.connectionLost(), reportSo(context));
  }
  const progress = (factOf(context, 'SnapshotSucceeded') ?? factOf(context, 'SnapshotFailed'))?.progress;
  const peer = after?.progress.find((each) => each.id === event.peer);
  const so = progress === undefined || peer === undefined ? undefined : text.reasons.feedback(event.peer, peer.state, peer.next);
  return say(t.feedback(event.node, event.peer, event.ok), text.reasons.feedbackBecause(event.ok), so ?? text.reasons.nothingChanges());
}

type Change = (command: Command, message: Message | undefined, nameOf: MessageNamer) => string;

/** Summarizes a change to a disk, a clock, a link or a message. */
function changeSummary({ run, parts, last: { command, frame }, text: { changes, messageName } }: StepGroup): string {
  if (command === undefined) return '';
  // The same on all links to one node is one thing.
  const isSame = (each: Command | undefined) => each?.type === command.type && 'to' in each && 'to' in command && each.to === command.to;
  const isShared = parts.length > 1 && parts.every((part) => isSame(part.command));
  const told = (isShared ? { ...command, from: 0 } : command) as Command;
  const message = 'message' in command ? run.frame(frame - 1).flights.find(({ id }) => id === command.message)?.message : undefined;
  return (
    (changes as Partial<Record<Command['type'], Change>>)[command.type]?.(
      told,
      message && { ...message, type: namedType(message) },
      messageName,
    ) ?? ''
  );
}
