/** Chooses the steps and the messages that a diagram draws. */
import { type Frame, type FrameNumber, isSteadyWrite, lastAtMost, sentBy } from '#sim';
import type { NarratedRun } from '../../step/run.ts';
import type { Detail, DiagramOptions } from './diagram.ts';
import { isRoutine, type MessageRecord, type Traffic } from './traffic.ts';

/** The key events, or with more detail the steps, that the screen draws. Each node of the cluster adds `perNode`. */
const SCREEN_LIMIT = { base: 300, perNode: 40 } as const;
/** The steps that an opened band shows in full, and the steps of the last round. */
const MAX_OPENED = 200;
/** The messages that are drawn behind one snapshot. */
const MAX_QUEUED = 6;

export interface Selection {
  /** The first step that is drawn. It is later than the range's if that exceeds the limit. */
  readonly first: FrameNumber;
  readonly steps: ReadonlyMap<FrameNumber, Detail>;
  readonly messages: ReadonlySet<MessageRecord>;
}

interface Range {
  readonly from: FrameNumber;
  readonly to: FrameNumber;
}

export function select(run: NarratedRun, traffic: Traffic, range: Range, options: DiagramOptions): Selection {
  const { first, steps } = selectSteps(run, traffic, range, options);
  const messages = new Set<MessageRecord>();
  const isSecret = ({ flight }: MessageRecord): boolean => options.isAsking === true && flight.message.reject && flight.sentIn === range.to;
  const add = (record: MessageRecord | undefined): void => {
    if (
      record === undefined ||
      isSecret(record) ||
      record.flight.sentIn > range.to ||
      record.end?.fate === 'unknown' ||
      messages.has(record)
    )
      return;
    messages.add(record);
    if ((record.request?.end?.step ?? -1) >= first) add(record.request);
    if (record.reply !== undefined && !isRoutine(record.reply)) add(record.reply);
  };
  for (const [step, detail] of steps) {
    const frame = run.frame(step);
    if (frame.event.type === 'deliver') add(traffic.recordOf(frame.event.flight));
    // In manual mode, the user chooses the fate of every message.
    const takesAll = detail !== 'story' || frame.manual !== undefined;
    for (const flight of sentBy(frame)) {
      const record = traffic.recordOf(flight);
      if (record !== undefined && (takesAll || !isRoutine(record) || (step === range.to && record.request === undefined))) add(record);
    }
  }
  for (const record of waitingIn(run.frame(range.to), traffic)) add(record);
  if (run.setup().oneConnection)
    for (const record of [...messages].flatMap((each) => queuedBehind(each, run, traffic, range.to))) add(record);
  return { first, steps, messages };
}

/** Returns the first messages that wait behind a snapshot on a shared connection. Their delay is the story, so they are not folded. */
function queuedBehind(
  { flight: snapshot, end }: MessageRecord,
  run: NarratedRun,
  traffic: Traffic,
  to: FrameNumber,
): readonly MessageRecord[] {
  if (snapshot.message.type !== 'MsgSnap') return [];
  const { flights } = run.frame(end === undefined ? to : Math.min(to, end.step - 1));
  const queue = flights.filter(
    ({ id, message }) => id > snapshot.id && message.from === snapshot.message.from && message.to === snapshot.message.to,
  );
  return queue.slice(0, MAX_QUEUED).flatMap((flight) => traffic.recordOf(flight) ?? []);
}

/** Heartbeats and steady writes pile up at a paused node, so the oldest message of a link stands for them. */
function waitingIn({ flights, manual }: Frame, traffic: Traffic): readonly MessageRecord[] {
  const links = new Set<string>();
  return flights.flatMap((flight) => {
    const record = flight.status === 'held' || flight.status === 'waiting' ? traffic.recordOf(flight) : undefined;
    if (record === undefined || manual !== undefined) return record ?? [];
    const link = `${flight.message.from} ${flight.message.to}`;
    const isFirst = !links.has(link);
    links.add(link);
    return isFirst ? record : [];
  });
}

function selectSteps(run: NarratedRun, traffic: Traffic, { from, to }: Range, options: DiagramOptions): Omit<Selection, 'messages'> {
  const { detail = 'story', opened = [], showsLastRound = false, lastCommands } = options;
  const { limit = SCREEN_LIMIT.base + SCREEN_LIMIT.perNode * run.frame(to).nodes.length } = options;
  const steps = new Map<FrameNumber, Detail>();
  const addAll = (start: FrameNumber, end: FrameNumber, level: Detail): void => {
    for (let step = Math.max(1, start); step <= Math.min(end, to); step += 1) steps.set(step, level);
  };
  if (detail !== 'story') {
    const command = lastCommands === undefined ? undefined : traffic.commands[positionOf(traffic.commands, to) + 1 - lastCommands];
    const start = Math.max(from, command ?? from);
    const first = start + excess(to - start, limit);
    addAll(first, to, detail);
    return { first, steps };
  }
  const { keySteps, rounds } = traffic;
  const start = positionOf(keySteps, from - 1) + 1;
  const end = positionOf(keySteps, to) + 1;
  const omitted = excess(end - start, limit);
  const first = omitted === 0 ? from : (keySteps[start + omitted] ?? from);
  for (const step of keySteps.slice(start + omitted, end)) if (!isSteadyWrite(run.frame(step))) steps.set(step, 'story');
  for (const { kind, after, step } of opened) {
    if (kind === 'routine') addAll(Math.max(first, after + 1), Math.min(step, after + MAX_OPENED), 'messages');
  }
  if (showsLastRound && keySteps[end - 1] !== to) {
    const round = rounds[positionOf(rounds, to)] ?? -1;
    addAll(round > (keySteps[end - 1] ?? 0) ? Math.max(first, round, to - MAX_OPENED) : to, to, 'messages');
  }
  return { first, steps };
}

/** Returns how many to omit. It grows by a quarter of the limit at a time, so that the start rarely moves. */
function excess(count: number, limit: number): number {
  const chunk = Math.ceil(limit / 4);
  return count <= limit ? 0 : Math.ceil((count - limit) / chunk) * chunk;
}

/** Returns the position of the last step that is at most `step`; -1 if there is none. */
export function positionOf(steps: readonly FrameNumber[], step: FrameNumber): number {
  return lastAtMost(steps.length, (position) => steps[position] as FrameNumber, step);
}
