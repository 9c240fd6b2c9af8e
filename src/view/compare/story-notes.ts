/** The notes that a rule's story adds beside its nodes, for state that an ordinary step does not show. */
import { type ClusterSetup, type Frame, type NodeView, nodeOf } from '#sim';
import { timerMillis } from '../frame/election.ts';
import { fitting, jointLines, memberWordings } from '../log/contents.ts';
import { type Mark, marksOf, note } from '../step/mark.ts';
import type { StorySide } from './story-picture.ts';

/** A longer list of members is written without spaces. */
const MEMBER_LETTERS = 9;

/** `own` are the marks that the step already has. */
export function storyNotes(
  { scene, picture, subject }: StorySide,
  frame: Frame,
  setup: ClusterSetup,
  own: readonly Mark[],
): readonly Mark[] {
  const { topics } = picture;
  const decider = scene.kind === 'decision' ? nodeOf(frame.nodes, scene.node) : undefined;
  const voter = topics.includes('vote') ? nodeOf(frame.nodes, subject.node) : undefined;
  const notes: Mark[] = [];
  if (voter !== undefined && marksOf(own, 'note', voter.id).length === 0) notes.push(voteNote(voter));
  // The timer's arc alone is hard to compare between two runs.
  if (decider !== undefined && topics.includes('timers')) notes.push(...timeoutNotes(decider, frame, setup));
  if (topics.includes('voters')) {
    const members = frame.nodes.filter(({ id, conf }) => conf.voters.includes(id));
    notes.push(...members.map((node) => membersNote(node, node === decider)));
  }
  return notes;
}

function voteNote({ id, vote }: NodeView): Mark {
  return note(id, ({ marks, screen }) => (vote === 0 ? marks.noVote : screen.stage.votedFor(vote)), { isProminent: true });
}

function timeoutNotes(node: NodeView, { time }: Frame, setup: ClusterSetup): readonly Mark[] {
  const milliseconds = timerMillis(node, time, setup);
  return milliseconds === undefined ? [] : [note(node.id, ({ compare }) => compare.timeoutIn(milliseconds), { isProminent: true })];
}

function membersNote({ id, conf }: NodeView, isProminent: boolean): Mark {
  if (conf.votersOutgoing.length > 0) return note(id, (text) => jointLines(text, conf).join(', '), { isProminent });
  return note(id, (text) => text.compare.knownMembers(fitting(memberWordings(text, conf), MEMBER_LETTERS)), { isProminent });
}
