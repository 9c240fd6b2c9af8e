/** Starts, crashes, faults of disks, clocks and links, and violated properties. */

import type { NodeId } from '#raft';
import type { Frame } from '#sim';
import { linkBetween, nodeOf, TICK_PER_MILLE } from '#sim';
import { groupsOf, sidesOf } from '../../network/partition.ts';
import { shapeText } from '../../network/shape.ts';
import { type Clauses, type Context, factOf, say, withBrief } from '../context.ts';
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
  amend: withFaultBriefs,
  summaries: {
    violation: ({ headline, text, first: { property } }) => property && headline.violation(property, propertyLabel(text, property)),
    crash: ({ headline, ids }) => (ids.length > 1 ? headline.crash(ids) : undefined),
    restart: ({ run, headline, ids, last }) => {
      const areAllUp = ids.every((id) => nodeOf(run.frame(last.frame).nodes, id)?.health === 'up');
      return ids.length > 1 && areAllUp ? headline.restart(ids) : undefined;
    },
    partition: cutsSummary,
    heal: cutsSummary,
  },
};

/** Playback leaves out the details of a fault, such as what became of the node's disk. */
function withFaultBriefs(context: Context, clauses: Clauses): Clauses {
  const { command, before, after, id, t, text } = context;
  const { headline } = text.story;
  if (command?.type === 'crash')
    return withBrief(clauses, 'crash', before?.state === 'StateLeader' ? headline.leaderCrash(id) : t.crash(id));
  if (command?.type === 'restart' && after?.health === 'up') return withBrief(clauses, 'restart', headline.restart([id]));
  if (command?.type === 'lying-disk' && command.on) return withBrief(clauses, 'fault', headline.lyingDisk(id));
  if (command?.type === 'tick-period' && command.perMille !== TICK_PER_MILLE.asSetUp)
    return withBrief(clauses, 'fault', headline.clock(id, command.perMille > TICK_PER_MILLE.asSetUp));
  return before?.health === 'up' && after?.health === 'stopped' ? withBrief(clauses, 'stop', t.stopped(id)) : clauses;
}

const MAX_LISTED_NODES = 9;
const MAX_LISTED_CUTS = 4;

/** Sums up the cuts after several commands, or after one that lists many links or nodes. */
function cutsSummary({ run, parts, first, last, headline, text }: StepGroup): string | undefined {
  const { nodes, links } = run.frame(last.frame);
  const sides = sidesOf(nodes.length, links);
  const earlier = run.frame(first.frame - 1).links;
  // Links can also be cut or restored within one side of a partition.
  const hasNewSides = sides.length > 1 && sides.join(' ') !== sidesOf(nodes.length, earlier).join(' ');
  if (hasNewSides && nodes.length > MAX_LISTED_NODES) return headline.sides(sides.length);
  if (parts.length === 1 && last.command?.type !== 'topology') return undefined;
  const cuts = links.filter(({ cut }) => cut);
  if (cuts.length === 0) return text.events.healAll();
  // Beside a partition that stays, the news is what has changed within its sides.
  if (sides.length > 1 && !hasNewSides) {
    if (last.type === 'heal') return headline.someHealed;
    const added = cuts.filter(({ from, to }) => !linkBetween(earlier, from, to)?.cut);
    if (added.length > 0 && added.length <= MAX_LISTED_CUTS) return text.events.moreCuts(added.map(({ from, to }) => [from, to]));
  }
  return shapeText(text, { nodes, links }) ?? text.events.partition(sides);
}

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
