/** Reads and validates one output line of a program. Lines from a recording are untrusted too. */
import type {
  AppendArgs,
  CompletedCall,
  Effect,
  LogChange,
  LogEntry,
  ProgramInput,
  ProgramProblem,
  ProgramSnapshot,
  ProgramState,
  SavedState,
} from '#node';
import type { NodeId } from '#raft';
import { type Answer, EFFECT_LIMIT, NUMBER_FIELDS } from './host.ts';
import { retainedEntries, type SnapshotContents } from './snapshots.ts';

/** The longest output line, in UTF-16 units. */
export const LINE_LIMIT = 1_048_576;

/** The highest term or index. The monitors pack both into one number. */
const HIGHEST = 1_000_000;
/** The longest timer, in milliseconds. */
const LONGEST_TIMER = 600_000;
/** The most characters of a program's text that a problem quotes. */
const QUOTED = 300;

const LIMITS = ['time', 'memory', 'output-size', 'effects', 'extra-line', 'recording-ended'] as const;

/** Returns the line that stands for a call without an answer, so that a recording can hold it. */
export function problemLine(kind: (typeof LIMITS)[number] | 'exited', text = '', line?: number): string {
  return JSON.stringify({ error: text, limit: kind, line });
}

/** Returns what a call has printed, also if the rest of its output is unusable. */
export function printsOf(line: string): readonly string[] {
  const { effects } = parseObject(line) ?? {};
  return Array.isArray(effects)
    ? effects.flatMap((effect) => (effect?.type === 'print' && typeof effect.text === 'string' ? [effect.text] : []))
    : [];
}

/** Returns a line that has the same problem, and is short enough for a link. */
export function shortLine(line: string, problem: ProgramProblem): string {
  if (problem.kind === 'output-size' || problem.kind === 'effects') return problemLine(problem.kind);
  return problem.kind === 'not-json' ? problem.text : line;
}

/** The context against which an output line is checked. */
export interface OutputContext {
  readonly input: ProgramInput;
  readonly peers: readonly NodeId[];
  readonly before: ProgramState;
  readonly saved: SavedState;
  /** The snapshots that the process has been given. Undefined in a run without snapshots. */
  readonly contents?: SnapshotContents | undefined;
}

export type Output = Pick<CompletedCall, 'result' | 'effects' | 'after' | 'saved' | 'problem'> | { readonly problem: ProgramProblem };

type Fields = Record<string, unknown>;

class BadOutput extends Error {
  readonly problem: ProgramProblem;

  constructor(field: string, expected: string, found: unknown) {
    super(field);
    this.problem = { kind: 'bad-output', field, expected, found: (JSON.stringify(found) ?? 'undefined').slice(0, QUOTED) };
  }
}

export function readOutput(line: string, context: OutputContext): Output {
  if (line.length > LINE_LIMIT) return { problem: { kind: 'output-size' } };
  const output = parseObject(line);
  if (output === undefined) return { problem: { kind: 'not-json', text: line.slice(0, QUOTED) } };
  if (isPresent(output.error)) return { problem: reportedProblem(output) };
  if (Array.isArray(output.effects) && output.effects.length > EFFECT_LIMIT) return { problem: { kind: 'effects' } };
  try {
    return readFields(output, context);
  } catch (error) {
    if (error instanceof BadOutput) return { problem: error.problem };
    throw error;
  }
}

/** An answer whose effects times log entries stay below this is far from the limits on effects and on the length of a line. */
const SMALL_ANSWER = 100;

/** Like `readOutput`, for the built-in program. An answer is validated only if it may exceed a limit. */
export function trustedOutput(answer: Answer, context: OutputContext): Output {
  const { result, effects, state } = answer;
  const { role, currentTerm, votedFor, commitIndex, nextIndex, matchIndex } = state;
  const entries = changed(context.before.entries, state.log);
  const mayExceedLimit =
    currentTerm > HIGHEST ||
    effects.length * entries.length > SMALL_ANSWER ||
    effects.some((effect) => effect.type === 'setTimer' && effect.max > LONGEST_TIMER);
  // Snapshots need the lookups that validation does.
  if (mayExceedLimit || context.contents !== undefined) return readOutput(JSON.stringify(answer), context);
  let { saved } = context;
  for (const effect of effects) {
    if (effect.type === 'persist')
      saved = { currentTerm: effect.currentTerm, votedFor: effect.votedFor, entries: changed(saved.entries, effect.log) };
  }
  return {
    result: result as CompletedCall['result'],
    effects,
    after: { role, currentTerm, votedFor, commitIndex, entries, nextIndex, matchIndex },
    saved,
  };
}

/** Returns undefined if the line is not a JSON object, or is nested too deeply to be sent on. */
function parseObject(line: string): Fields | undefined {
  try {
    const value: unknown = JSON.parse(line);
    return isObject(value) && (line.length < 2_000 || isShallow(value, 100)) ? value : undefined;
  } catch {
    return undefined;
  }
}

function isShallow(value: unknown, depth: number): boolean {
  return typeof value !== 'object' || value === null || (depth > 0 && Object.values(value).every((each) => isShallow(each, depth - 1)));
}

function reportedProblem({ error, limit, line }: Fields): ProgramProblem {
  const text = (typeof error === 'string' ? error : JSON.stringify(error)).slice(0, 10 * QUOTED);
  if (limit === 'exited') return { kind: 'exited', text };
  const kind = LIMITS.find((each) => each === limit);
  if (kind === 'time' && Number.isSafeInteger(line)) return { kind, line: line as number };
  if (kind !== undefined) return { kind };
  return Number.isSafeInteger(line) ? { kind: 'exception', text, line: line as number } : { kind: 'exception', text };
}

function readFields(output: Fields, context: OutputContext): Output {
  const result = readResult(output.result, context.input);
  const after = readState(object(output.state, 'state'), context);
  const effects: Effect[] = [];
  let { saved } = context;
  for (const [position, each] of list(output.effects, 'effects').entries()) {
    const effect = readEffect(each, `effects[${position}]`, context, saved);
    if (effect.type === 'persist') {
      if (context.input.type === 'start') continue;
      saved = { currentTerm: effect.currentTerm, votedFor: effect.votedFor, ...wholeLog(saved, effect.log, effect.snapshot, context) };
    }
    effects.push(effect);
  }
  return { result, effects, after, saved };
}

function readResult(result: unknown, input: ProgramInput): CompletedCall['result'] {
  const { type } = input;
  if (type === 'start' && input.snapshots && !(isObject(result) && result.snapshots === true)) {
    throw new BadOutput('result', '{ "snapshots": true }', result);
  }
  if (type === 'installSnapshot') return { ...object(result, 'reply'), term: whole(object(result, 'reply').term, 'reply.term') };
  if (type === 'command') return flag(result, 'onCommand(…)');
  if (type !== 'requestVote' && type !== 'appendEntries') return null;
  const verdict = type === 'requestVote' ? 'voteGranted' : 'success';
  if (!isObject(result)) throw new BadOutput('reply', `{ term, ${verdict} }`, result);
  whole(result.term, 'reply.term');
  flag(result[verdict], `reply.${verdict}`);
  return result as unknown as CompletedCall['result'];
}

function readState(state: Fields, context: OutputContext): ProgramState {
  const { before } = context;
  const { role } = state;
  if (role !== 'follower' && role !== 'candidate' && role !== 'leader') {
    throw new BadOutput('role', '"follower" | "candidate" | "leader"', role);
  }
  const hasProgress = role === 'leader' && (isPresent(state.nextIndex) || isPresent(state.matchIndex));
  return {
    role,
    currentTerm: whole(state.currentTerm, 'currentTerm'),
    votedFor: vote(state.votedFor, 'votedFor'),
    commitIndex: whole(state.commitIndex, 'commitIndex'),
    ...wholeLog(before, readLog(state.log, 'log', retainedEntries(before)), optionalSnapshot(state.snapshot, 'snapshot', context), context),
    nextIndex: hasProgress ? indexes(state.nextIndex, 'nextIndex') : undefined,
    matchIndex: hasProgress ? indexes(state.matchIndex, 'matchIndex') : undefined,
  };
}

function readEffect(value: unknown, place: string, context: OutputContext, saved: SavedState): Effect {
  const { peers } = context;
  const effect = object(value, place);
  const { type } = effect;
  // A student knows the method of `env`, and has never seen the list of effects.
  const path = `env.${type}(…)`;
  switch (type) {
    case 'requestVote':
    case 'appendEntries':
    case 'installSnapshot':
      if (!peers.includes(effect.to as NodeId)) throw new BadOutput(`${path}.to`, peers.join(' | ') || 'never', effect.to);
      return { type, to: effect.to, args: readArgs(object(effect.args, `${path}.args`), `${path}.args`, type, context) } as Effect;
    case 'restore':
      return { type, snapshot: readSnapshot(effect.snapshot, `${path}.snapshot`, context) };
    case 'apply':
      return { type, index: whole(effect.index, `${path}.index`), command: command(effect.command, `${path}.command`) };
    case 'setTimer': {
      const min = whole(effect.min, `${path}.min`, 1, LONGEST_TIMER);
      return { type, name: text(effect.name, `${path}.name`), min, max: whole(effect.max ?? min, `${path}.max`, min, LONGEST_TIMER) };
    }
    case 'clearTimer':
      return { type, name: text(effect.name, `${path}.name`) };
    case 'persist':
      return {
        type,
        currentTerm: whole(effect.currentTerm, `${path}.currentTerm`),
        votedFor: vote(effect.votedFor, `${path}.votedFor`),
        log: readLog(effect.log, `${path}.log`, retainedEntries(saved)),
        snapshot: optionalSnapshot(effect.snapshot, `${path}.snapshot`, context),
      };
    case 'print':
      return { type, text: text(effect.text, `${path}.text`) };
    default:
      throw new BadOutput(
        `${place}.type`,
        'requestVote | appendEntries | installSnapshot | apply | restore | setTimer | clearTimer | persist | print',
        type,
      );
  }
}

function readArgs(args: Fields, path: string, type: keyof typeof NUMBER_FIELDS, context: OutputContext): Fields | AppendArgs {
  for (const name of NUMBER_FIELDS[type]) whole(args[name], `${path}.${name}`);
  if (type === 'appendEntries') args.entries = readEntries(args.entries, `${path}.entries`);
  if (type === 'installSnapshot') readSnapshot(args.snapshot, `${path}.snapshot`, context);
  return args;
}

/** The index and the term must be those of the state that `data` stands for. */
function readSnapshot(value: unknown, path: string, { contents }: OutputContext): ProgramSnapshot {
  if (!isObject(value)) throw new BadOutput(path, '{ index, term, data }', value);
  const data = text(value.data, `${path}.data`);
  const covered = contents?.get(data);
  if (covered === undefined) throw new BadOutput(`${path}.data`, 'onSnapshot(…).data | args.snapshot.data | saved.snapshot.data', data);
  const [index, term] = [covered.length, covered.at(-1)?.term ?? 0];
  if (value.index !== index) throw new BadOutput(`${path}.index`, `${index}`, value.index);
  if (value.term !== term) throw new BadOutput(`${path}.term`, `${term}`, value.term);
  return { ...value, index, term, data };
}

/** A snapshot with index 0 counts as none. */
function optionalSnapshot(value: unknown, path: string, context: OutputContext): ProgramSnapshot | undefined {
  const isNone = context.contents === undefined || !isPresent(value) || (isObject(value) && value.index === 0);
  return isNone ? undefined : readSnapshot(value, path, context);
}

/** Applies a change to the retained entries, and puts the entries that the snapshot covers before them. */
function wholeLog(
  previous: SavedState,
  change: LogChange | undefined,
  snapshot: ProgramSnapshot | undefined,
  { contents }: OutputContext,
): Pick<SavedState, 'entries' | 'snapshot'> {
  const wholeChange =
    snapshot?.data === previous.snapshot?.data
      ? change && { ...change, from: change.from + (snapshot?.index ?? 0) }
      : { from: 1, entries: [...((snapshot && contents?.get(snapshot.data)) ?? []), ...changed(retainedEntries(previous), change)] };
  return { entries: changed(previous.entries, wholeChange), ...(snapshot && { snapshot }) };
}

function readLog(value: unknown, path: string, previous: readonly LogEntry[]): LogChange | undefined {
  if (!isPresent(value)) return undefined;
  const log = object(value, path);
  return { from: whole(log.from, `${path}.from`, 1, previous.length + 1), entries: readEntries(log.entries, `${path}.entries`) };
}

function readEntries(value: unknown, path: string): readonly LogEntry[] {
  return list(value, path).map((entry, position) => {
    if (!isObject(entry)) throw new BadOutput(`${path}[${position}]`, '{ term, command }', entry);
    whole(entry.term, `${path}[${position}].term`);
    command(entry.command, `${path}[${position}].command`);
    return entry as unknown as LogEntry;
  });
}

/** Applies a change. Entries that are equal to the old ones keep their identity, and so does a log that is equal as a whole. */
export function changed(entries: readonly LogEntry[], change: LogChange | undefined): readonly LogEntry[] {
  if (change === undefined) return entries;
  const start = change.from - 1;
  let same = 0;
  while (same < change.entries.length && isSameEntry(entries[start + same], change.entries[same])) same++;
  if (same === change.entries.length && start + same === entries.length) return entries;
  return [...entries.slice(0, start + same), ...change.entries.slice(same)];
}

export function isSameEntry(a: LogEntry | undefined, b: LogEntry | undefined): boolean {
  return a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;
}

/** Returns the number of entries that both logs begin with. */
export function commonLength(a: readonly LogEntry[], b: readonly LogEntry[]): number {
  if (a === b) return a.length;
  let length = 0;
  while (isSameEntry(a[length], b[length])) length++;
  return length;
}

function isPresent(value: unknown): boolean {
  return value !== undefined && value !== null;
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function object(value: unknown, path: string): Fields {
  if (!isObject(value)) throw new BadOutput(path, 'object', value);
  return value;
}

/** Null counts as an empty list, because Go encodes a nil slice so. */
function list(value: unknown, path: string): readonly unknown[] {
  if (value !== null && !Array.isArray(value)) throw new BadOutput(path, 'array', value);
  return value ?? [];
}

function whole(value: unknown, path: string, least = 0, most = HIGHEST): number {
  if (!Number.isInteger(value) || (value as number) < least || (value as number) > most) {
    throw new BadOutput(path, `integer ${least}..${most}`, value);
  }
  return value as number;
}

function flag(value: unknown, path: string): boolean {
  if (typeof value !== 'boolean') throw new BadOutput(path, 'true | false', value);
  return value;
}

function text(value: unknown, path: string): string {
  if (typeof value !== 'string') throw new BadOutput(path, 'string', value);
  return value;
}

function command(value: unknown, path: string): string | null {
  if (value !== null && typeof value !== 'string') throw new BadOutput(path, 'string | null', value);
  return value;
}

function vote(value: unknown, path: string): NodeId | null {
  if (value !== null && !(Number.isInteger(value) && (value as number) >= 1)) throw new BadOutput(path, 'id | null', value);
  return value as NodeId | null;
}

function indexes(value: unknown, path: string): Record<NodeId, number> {
  const byPeer = object(value, path);
  for (const peer in byPeer) whole(byPeer[peer], `${path}[${peer.slice(0, 10)}]`, -HIGHEST);
  return byPeer as Record<NodeId, number>;
}
