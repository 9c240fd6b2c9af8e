/** Turns the notable facts of a range into claims, so that none is lost if nothing else tells it. */
import { nodeOf } from '#sim';
import { type Note, rowOf } from '../../summary/notes.ts';
import { notesOf } from '../../summary/summary.ts';
import { hasLostEntries, isGrantedVote } from '../../text/claim-parts.ts';
import type { Claim, ClaimOf } from '../claims/claim.ts';
import type { Instance } from '../claims/instances.ts';
import type { Range } from './range.ts';

/** Notes share a claim only if one sentence can be true of all. */
function keyOf(note: Note): string {
  const { kind, subject, arrival } = note;
  if (subject.type === 'Stopped') return `${kind} ${subject.failure.code} ${hasLostEntries(subject.failure)}`;
  if (subject.type === 'Recovered') return `${kind} ${subject.setAside.length > 0}`;
  if (subject.type === 'Unpromotable' || subject.type === 'HupIgnored') return `${kind} ${note.node}`;
  return `${kind} ${arrival} ${arrival === 'idle' && isVote(note)}`;
}

function instanceOf({ run }: Pick<Range, 'run'>, { subject, frame, node }: Note): Instance {
  if (subject.type === 'Stopped') return `stop ${node}`;
  if (subject.type === 'RequestRepeated') return `repeat ${subject.index}`;
  if (subject.type === 'deliver' && subject.flight.message.type === 'MsgProp') return 'copied-proposal';
  // The election that TimeoutNow starts is told if its winner is.
  return subject.type === 'TimeoutNowReceived' ? `term ${nodeOf(run.frame(frame).nodes, node)?.term ?? 0}` : `step ${frame}`;
}

export function notesClaim(range: Pick<Range, 'run'>, kind: Note['kind'], notes: readonly Note[]): ClaimOf<'notes'> {
  return {
    type: 'notes',
    kind,
    total: notes.length,
    isEarlier: false,
    parts: notes.map((note) => ({ ...note, instance: instanceOf(range, note) })),
  };
}

/** Returns the notes of one kind that one sentence can tell. Of several such groups, it takes the largest. */
export function largestGroup(notes: readonly Note[]): readonly Note[] {
  return [...Map.groupBy(notes, keyOf).values()].sort((a, b) => b.length - a.length)[0] ?? [];
}

/**
 * A scene also tells what happened after the step of the scene before it, because no other scene can. `hasPoint`: the range has a change
 * beside which housekeeping is not worth a sentence.
 */
export function notableFacts(range: Range, rank: 'point' | 'last' | undefined, hasPoint: boolean = false): readonly Claim[] {
  const { run, from, to, summary, previousStep: start = from } = range;
  const notes = notesOf(run, to);
  const ofRank = notes.between(start, to).filter(({ kind }) => rowOf(kind).rank === rank);
  const groups = [...Map.groupBy(ofRank, keyOf).values()].sort((a, b) => weightOf(b) - weightOf(a));
  const mainDelivery = groups.find(([note]) => note?.kind === 'deliver');
  return groups.map((group) => {
    const { kind, frame, isOfCommand } = group.at(-1) as Note;
    const claim = notesClaim(range, kind, group);
    // A copy that the user has made is news, however many the run has had.
    const isAskedFor = group === mainDelivery && summary.commands.some((step) => commandAt(range, step) === 'duplicate');
    const isOldNews = rowOf(kind).recurs === true && notes.hasOccurredBy(kind, start);
    const isMinor = !isAskedFor && (isOldNews || (rank === 'last' && hasPoint) || (kind === 'deliver' && group !== mainDelivery));
    const parts = claim.parts.map((part) => ({ ...part, isMinor }));
    return { ...claim, parts, isMinor, isPoint: rank === 'point' || isAskedFor || isOfCommand, isEarlier: frame <= from };
  });
}

/** Of the messages that arrive twice, those that had an effect matter most, and then the votes. */
function weightOf([note]: readonly Note[]): number {
  return note?.arrival === undefined ? 0 : note.arrival !== 'idle' ? -1 : isVote(note) ? -2 : -3;
}

function isVote({ subject }: Note): boolean {
  return subject.type === 'deliver' && isGrantedVote(subject.flight.message);
}

function commandAt({ run }: Range, step: number): string | undefined {
  const { event } = run.frame(step);
  return event.type === 'command' ? event.command.type : undefined;
}

/** Returns the instances of the notes of these kinds in the range. */
export function coverOfNotes(range: Range, kinds: readonly Note['kind'][]): readonly Instance[] {
  const notes = notesOf(range.run, range.to).between(range.previousStep ?? range.from, range.to);
  return notes.filter(({ kind }) => kinds.includes(kind)).map((note) => instanceOf(range, note));
}
