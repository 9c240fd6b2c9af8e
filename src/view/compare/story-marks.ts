/** Chooses the marks of one side in a scene of a rule's story, so that the picture shows what the sentences name. */

import type { Index, NodeId } from '#raft';
import { type ClusterSetup, entryAt, type Frame, type FrameNumber, leaderOf, nodeOf, type Pair } from '#sim';
import { type Mark, marksOf, tag } from '../step/mark.ts';
import type { NarratedRun } from '../step/run.ts';
import { stepAt } from '../step/step.ts';
import { harmMarks } from './harm.ts';
import { askedMessage } from './story-messages.ts';
import { storyNotes } from './story-notes.ts';
import type { StoryPicture, StorySide } from './story-picture.ts';

/** Returns the marks to draw in place of the step's own. */
export function sceneMarks(shown: StorySide, runs: Pair<NarratedRun>, own: readonly Mark[]): readonly Mark[] {
  const { scene, side, picture, subject } = shown;
  const step = scene.frames[side];
  const run = runs[side];
  const onTopic = own.filter((mark) => isOnTopic(mark, picture) && !isMinorNote(mark, run.frame(step), run.setup()));
  const marks = withOneNoteEach([...onTopic, ...storyNotes(shown, run.frame(step), run.setup(), onTopic)]);
  switch (scene.kind) {
    case 'situation':
    case 'question':
      return marks.filter(isOfState);
    case 'decision':
      // The last delivery is a coincidence unless the node reacts to a message.
      return askedMessage(shown) === undefined ? withoutCause(marks) : withCause(marks, run, step);
    case 'harm': {
      const atHarm = [...harmMarks(runs, scene.frames, side, subject, marks), ...wrongCommitTags(run.frame(step), subject.index)];
      const isFromSubject = (mark: Mark): boolean => mark.shape !== 'cause' || mark.flight.message.from === subject.node;
      const all = picture.topics.includes('messages') ? withCause(atHarm, run, step).filter(isFromSubject) : atHarm;
      return side === 0 ? all : all.map((mark) => withDelay(mark, runs[0].frame(scene.frames[0])));
    }
  }
}

/** Returns false for a mark in a part of the picture that the story leaves out. */
export function isOnTopic(mark: Mark, { topics, columns, hasValues }: StoryPicture): boolean {
  if (mark.concepts?.includes('logs') && columns === 0) return false;
  if (mark.isOption || (mark.shape === 'tag' && (mark.column === 'members' || mark.column === 'sessions'))) return false;
  if (mark.shape === 'tag' && mark.column === 'values') return hasValues;
  if (mark.shape === 'tag' && mark.column === 'state' && mark.isProgress) return topics.includes('numbers');
  const isProgress = mark.isProgress === true || mark.shape === 'check' || (mark.shape === 'tag' && mark.column === 'state');
  return !isProgress || topics.includes('progress');
}

/** Returns true for a passing note such as "was follower", and for one whose place the words "slow disk" take. */
function isMinorNote(mark: Mark, { nodes }: Frame, setup: ClusterSetup): boolean {
  const hasSlowDisk = (nodeOf(nodes, mark.node)?.faults.flushLatency ?? 0) > setup.flushLatency;
  return mark.shape === 'note' && !mark.isProminent && (mark.isTransient === true || hasSlowDisk);
}

/** A story is drawn in rows, which have room for one note each. A prominent note comes first. */
function withOneNoteEach(marks: readonly Mark[]): readonly Mark[] {
  const noteOf = (node: NodeId): Mark | undefined => {
    const notes = marksOf(marks, 'note', node);
    return notes.find(({ isProminent }) => isProminent) ?? notes[0];
  };
  return marks.filter((mark) => mark.shape !== 'note' || mark === noteOf(mark.node));
}

/** A trigger's label gives way to a new request and to a tally of votes, which say the same in its place. */
function withoutCause(marks: readonly Mark[]): readonly Mark[] {
  const hasOtherLabel = (node: NodeId): boolean =>
    marksOf(marks, 'request', node).some(({ arrow }) => arrow !== undefined) ||
    marksOf(marks, 'tally', node).some(({ majority }) => majority.of === 'votes' || majority.of === 'pre-votes');
  return marks.filter(({ shape, node }) => shape !== 'cause' && !(shape === 'trigger' && hasOtherLabel(node)));
}

/** Adds the step's delivery if it is missing. A step at which its run has settled is described as an outcome, which has no cause. */
function withCause(marks: readonly Mark[], run: NarratedRun, step: FrameNumber): readonly Mark[] {
  return marksOf(marks, 'cause').length > 0 ? marks : [...marks, ...marksOf(stepAt(run, step).marks, 'cause')];
}

/** Before the decision, a scene shows a state, without the event that came last. A countdown would announce what follows. */
function isOfState(mark: Mark): boolean {
  return !mark.revealsAnswer && mark.shape !== 'cause' && mark.shape !== 'countdown';
}

/** Labels an entry that an old leader has committed and the new leader lacks. Otherwise the runs would differ only in its shade. */
function wrongCommitTags(frame: Frame, index: Index | undefined): readonly Mark[] {
  const leader = leaderOf(frame);
  if (leader === undefined || index === undefined || frame.violations.length === 0) return [];
  return frame.nodes
    .filter(({ state }) => state === 'StateLeader')
    .filter(({ commit, log }) => commit >= index && entryAt(log, index)?.term !== entryAt(leader.log, index)?.term)
    .map(({ id }) => tag(id, 'status', ({ compare }) => [compare.committed], { tone: 'bad' }));
}

/** A request that still waits is the harm if it has succeeded in the run with the rule. */
function withDelay(mark: Mark, withRule: Frame): Mark {
  if (mark.shape !== 'request' || mark.state !== 'waiting') return mark;
  const hasSucceeded = withRule.calls.some(({ call, result }) => call === mark.call?.call && result?.ok);
  return hasSucceeded ? { ...mark, state: 'delayed' } : mark;
}
