/** The check of the plain sentences about notable facts. */
import { isMemberOf } from './shared.testkit.ts';

const originalOf = ({ id, copyOf }) => copyOf || id;
const stateOf = ({ state, term, vote, commit, log }) => [state, term, vote, commit, log];

function hasArrived(run, { frame, node, arrival }) {
  const { flight } = run.frames[frame].event;
  const isEarlierArrival = ({ event }) => event.type === 'deliver' && originalOf(event.flight) === originalOf(flight);
  const isSecond = run.frames.slice(0, frame).some(isEarlierArrival);
  if (arrival === 'stand-in') return !isSecond && run.losses.some(({ id, lostBy }) => id === flight.copyOf && lostBy === 'dropped');
  const [before, after] = [frame - 1, frame].map((step) => stateOf(run.node(node, step)));
  return isSecond && (arrival === 'effective' || before.every((field, position) => field === after[position]));
}

function hasOvertaken(run, { frame }) {
  const { event, flights } = run.frames[frame];
  const { from, to } = event.flight.message;
  return flights.some(({ id, message }) => id < event.flight.id && message.type === 'MsgApp' && message.from === from && message.to === to);
}

const isOutsider = (run, { frame, node }, id) => !isMemberOf(run.node(node, frame).conf, id);

/** The checks of what a kind's sentence says beyond the fact itself. */
const CONDITIONS = {
  deliver: hasArrived,
  AppendRejected: hasOvertaken,
  VoteIgnored: (run, note) => isOutsider(run, note, note.subject.candidate),
  HigherTermReceived: (run, note) =>
    isOutsider(run, note, note.subject.from) && run.node(note.node, note.frame).term > run.node(note.node, note.frame - 1).term,
  Stopped: (run, { frame, node, isRestart, isAgain }) =>
    run.node(node, frame).health === 'stopped' &&
    isRestart === (run.frames[frame].event.command?.type === 'restart') &&
    isAgain === run.factsOf('Stopped').some((each) => each.node === node && each.step < frame),
};

const subjectsIn = ({ event, facts }) => [event, ...facts];

/** These kinds also occur as routine, which a claim that a run has had none leaves out. */
const IS_NOTABLE = {
  VoteIgnored: (run, note) => run.node(note.node, note.frame).conf.voters.length > 0 && CONDITIONS.VoteIgnored(run, note),
  HigherTermReceived: (run, note) =>
    note.subject.messageType === 'MsgVote' &&
    run.node(note.node, note.frame).conf.voters.length > 0 &&
    CONDITIONS.HigherTermReceived(run, note),
  Recovered: (_, { subject }) => subject.setAside.length > 0 || subject.cut !== undefined,
  SnapshotTaken: (run, { frame }) => run.frames[frame].event.type !== 'command',
};

function hasNone(run, kind) {
  const notes = run.frames.flatMap((frame) =>
    subjectsIn(frame).map((subject) => ({ subject, frame: frame.number, node: frame.event.node })),
  );
  return !notes.some((note) => note.subject.type === kind && (IS_NOTABLE[kind]?.(run, note) ?? true));
}

function isNoted(run, note, { kind, isEarlier }) {
  const frame = run.frames[note.frame];
  const isInFrame = frame.event.node === note.node && note.subject.type === kind && subjectsIn(frame).includes(note.subject);
  return isInFrame && (!isEarlier || note.frame <= run.from) && (CONDITIONS[kind]?.(run, note) ?? true);
}

/** A scene also counts the retries that preceded its commands, if no earlier scene could. */
function hasTrueTotal(run, { kind, total }) {
  const retries = run.frames.filter(({ event }) => event.type === 'retry');
  return kind !== 'retry' || (total <= retries.length && total >= retries.filter(({ number }) => number > run.from).length);
}

export const NOTE_CHECKS = {
  notes: (run, claim) =>
    claim.parts.length === 0
      ? hasNone(run, claim.kind)
      : claim.parts.every((note) => isNoted(run, note, claim)) && hasTrueTotal(run, claim),
};
