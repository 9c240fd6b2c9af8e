/** Where one event's output is collected. */

import type { Message } from '#raft';
import type { AnyFact, ClientAnswer, NodeDelta, NodeOutput, StorageWork } from './protocol.ts';
import { type CoreInput, emptyTrace, type Trace } from './trace.ts';

const NOTHING: readonly never[] = [];

export class Outbox {
  messages: Message[] = [];
  work: StorageWork[] = [];
  answers: ClientAnswer[] = [];
  facts: AnyFact[] = [];
  trace: Trace | undefined;
  /** See `NodeOutput`. */
  private factsBefore: number[] | undefined;

  /** Adds a message of an etcd server, and records its place among the facts. */
  sendInOrder(message: Message): void {
    this.factsBefore ??= [];
    this.factsBefore.push(this.facts.length);
    this.messages.push(message);
  }

  traceInput(input: Omit<CoreInput, 'after'>): void {
    this.trace?.inputs.push({ ...input, after: this.trace.readys.length });
  }

  /** What a process was about to say when it died. */
  discard(): void {
    this.factsBefore = undefined;
    this.messages = [];
    this.work = [];
    this.answers = [];
  }

  /** The output so far; the outbox is empty again. Most events fill one list or none, so an empty one is not made anew. */
  take(wakeIn: number, node: NodeDelta): NodeOutput {
    const { messages, work, answers, facts, factsBefore, trace } = this;
    this.factsBefore = undefined;
    if (messages.length > 0) this.messages = [];
    if (work.length > 0) this.work = [];
    if (answers.length > 0) this.answers = [];
    if (facts.length > 0) this.facts = [];
    const lists = { messages: given(messages), work: given(work), wakeIn, answers: given(answers), facts: given(facts), node };
    const output = factsBefore === undefined || facts.length === 0 ? lists : { ...lists, factsBefore };
    if (trace === undefined) return output;
    this.trace = emptyTrace();
    return { ...output, trace };
  }
}

/** The empty list stays in the outbox, and will be filled: what is given away in its place never changes. */
function given<T>(list: readonly T[]): readonly T[] {
  return list.length === 0 ? NOTHING : list;
}
