/** The client lane: requests and their results. */
import type { NodeId } from '#raft';
import { type Frame, type FrameNumber, isSteadyWrite, nodeIn } from '#sim';
import { commandText, shorten } from '../../log/cell-text.ts';
import { requestLabel } from '../../step/request-label.ts';
import type { RequestFate } from '../../summary/facts.ts';
import { statusOf } from '../../summary/request-status.ts';
import { type Context, maxLetters } from './context.ts';
import type { Call, Detail, Tone } from './diagram.ts';

export interface CallAtNode {
  readonly node: NodeId;
  readonly call: Call;
}

/** Returns the user's requests and their results by step. */
export function ownCalls(context: Context): ReadonlyMap<FrameNumber, readonly CallAtNode[]> {
  const calls = new Map<FrameNumber, readonly CallAtNode[]>();
  const add = (step: FrameNumber, node: NodeId, call: Call): void => void calls.set(step, [...(calls.get(step) ?? []), { node, call }]);
  for (const fate of context.summary.requests) {
    add(fate.frame, fate.node, { type: 'request', lines: requestLines(context, fate), tone: 'plain' });
    const result = resultOf(context, fate);
    if (result === undefined) continue;
    const { step, type, word, tone } = result;
    add(step, nodeIn(context.run.frame(step)) || fate.node, { type, lines: [nameOf(context, fate), word], tone });
  }
  return calls;
}

function requestLines(context: Context, fate: RequestFate): readonly string[] {
  const { kind } = fate;
  return kind.type === 'write' || kind.type === 'read' ? [kind.op.type, nameOf(context, fate)] : [nameOf(context, fate)];
}

function nameOf(context: Context, fate: RequestFate): string {
  const { text } = context;
  if (!('op' in fate.kind)) return requestLabel(fate, text);
  const { op } = fate.kind;
  const letters = maxLetters(context, 'command');
  return 'value' in op ? commandText(text, { ...op, type: 'put' }, letters) : shorten(op.key, letters);
}

interface Result {
  readonly step: FrameNumber;
  readonly type: Call['type'];
  readonly word: string;
  readonly tone: Tone;
}

function resultOf(context: Context, fate: RequestFate): Result | undefined {
  const { run, text, to } = context;
  const { answered, abandoned, refused, kind } = fate;
  const words = text.marks.request;
  const response = (step: FrameNumber, word: string, tone: Tone): Result => ({ step, type: 'response', word, tone });
  if (answered?.result.ok === false)
    return response(answered.frame, answered.result.reason === 'cas-mismatch' ? words.failed : text.spaceTime.refused, 'bad');
  if (answered?.result.ok && kind.type === 'read') {
    const { value } = answered.result;
    const found = value === null ? words.notFound : `= ${shorten(value, maxLetters(context, 'command'))}`;
    return statusOf(fate, run.frame(to)) === 'stale'
      ? response(answered.frame, words.stale(found), 'bad')
      : response(answered.frame, found, 'good');
  }
  if (answered !== undefined) return response(answered.frame, words.ok, 'good');
  if (abandoned !== undefined) return { step: abandoned.frame, type: 'silence', word: text.spaceTime.unanswered, tone: 'plain' };
  // Nobody responds to an operator, or to a request that never reached a running node.
  return refused && !fate.isAwaited ? { step: refused.frame, type: 'silence', word: text.spaceTime.refused, tone: 'bad' } : undefined;
}

/** The first line of a table that etcdctl prints. */
const TABLE_BORDER = /^\+-[-+]*\+$/m;

/** Returns what the summary does not list: retries, etcd's terminals, and in a detailed step the steady client. */
export function otherCalls(context: Context, frame: Frame, detail: Detail): readonly CallAtNode[] {
  const { run, text } = context;
  const { event, facts, calls, number } = frame;
  const output = facts.find((fact) => fact.type === 'Printed');
  // Nearly every step is of this kind.
  if (detail === 'story' && output === undefined && event.type !== 'command' && event.type !== 'retry') return [];
  const node = nodeIn(frame);
  const letters = maxLetters(context, 'command');
  const lineLetters = maxLetters(context, 'line');
  const found: Call[] = [];
  const request = (...lines: readonly string[]): number => found.push({ type: 'request', lines, tone: 'plain' });
  if (event.type === 'command' && event.command.type === 'run' && event.note === undefined)
    request(shorten(event.command.line.replace(/^etcdctl\s+/, ''), lineLetters));
  const retried = event.type === 'retry' ? calls.find(({ call }) => call === event.call) : undefined;
  if (retried !== undefined) request(text.marks.request.retry('').trim(), commandText(text, retried.op, letters));
  if (output !== undefined)
    found.push({
      type: 'response',
      lines: [TABLE_BORDER.test(output.text) ? text.spaceTime.table : shorten(output.text.trim(), lineLetters)],
      tone: output.isError ? 'bad' : 'good',
    });
  const earlier = run.frame(number - 1).calls;
  if (detail !== 'story' && frame.steady !== undefined && calls !== earlier) {
    const answered = new Set(earlier.filter(({ result }) => result?.ok).map(({ call }) => call));
    for (const { call, op, askedIn, result } of calls) {
      if (answered.has(call) || !isSteadyWrite(run.frame(askedIn))) continue;
      const name = commandText(text, op, letters);
      if (askedIn === number) request(op.type, name);
      if (result?.ok) found.push({ type: 'response', lines: [name, text.marks.request.ok], tone: 'good' });
    }
  }
  return node === 0 ? [] : found.map((call) => ({ node, call }));
}
