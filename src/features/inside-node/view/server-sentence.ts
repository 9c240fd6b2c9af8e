/** Describes the substeps that an etcd server performs on top of its Raft core. */
import type { Frame, NodeView } from '#sim';
import { entryAt } from '#sim';
import { entryText } from '#view/log';
import { factSentences } from '#view/step';
import type { Substep } from '../core/index.ts';
import type { InsideText } from '../text/index.ts';
import { isCall } from './arrows.ts';

/** The maximum number of characters of a command or its output that a sentence quotes. */
const MAX_QUOTE_LENGTH = 60;

const TERMINAL_STEPS: readonly Substep['kind'][] = ['ask', 'arrive', 'call', 'print'];

/**
 * Returns the sentences for substep `at`. Returns undefined if the general description applies, as for Raft's own substeps and for
 * requests from the page's buttons.
 */
export function serverSentence(steps: readonly Substep[], at: number, frame: Frame, text: InsideText): readonly string[] | undefined {
  const node = frame.event.type === 'origin' ? undefined : frame.nodes[frame.event.node - 1];
  const step = steps[at];
  if (node === undefined || step === undefined) return undefined;
  // A terminal also runs on a machine without an etcd process.
  if (node.server === undefined && !(node.health !== 'up' && TERMINAL_STEPS.includes(step.kind))) return undefined;
  const { etcd } = text.inside;
  const { kind, facts, flights, call } = step;
  switch (kind) {
    case 'ask': {
      if (call > 0) return undefined;
      const [typed] = facts;
      return typed?.type === 'JobStarted' || typed?.type === 'JobInput' ? etcd.typed(clipped(typed.line)) : etcd.interrupted;
    }
    case 'arrive':
      return isCall(flights) ? etcd.arrive(flights[0]?.message.from ?? 0) : undefined;
    case 'propose':
      return call > 0 ? undefined : proposed(steps, at, node, text);
    case 'apply':
      return applied(step, node, text);
    case 'watch':
      return etcd.watch(node.server?.revision ?? 0);
    case 'call':
      // The last fact says which endpoint the client chose, and why.
      if (facts.length > 0) return factSentences(text, facts.slice(-1));
      return etcd.call(flights.map(({ message }) => message.to).filter((to, i, all) => all.indexOf(to) === i));
    case 'print': {
      const printed = facts.flatMap((fact) => (fact.type === 'Printed' ? fact.text.trim().split('\n') : []))[0] ?? '';
      const hasEnded = facts.some(({ type }) => type === 'JobEnded');
      return etcd.print(clipped(printed), hasEnded);
    }
    default:
      return undefined;
  }
}

function proposed(steps: readonly Substep[], at: number, node: NodeView, text: InsideText): readonly string[] {
  const { etcd } = text.inside;
  const { from, to } = steps[at] as Substep;
  if (to > 0) return etcd.propose(namesOf(node, from, to, text));
  const next = steps.slice(at + 1).find(({ flights }) => flights.length > 0);
  return next?.flights[0]?.message.type === 'MsgProp' ? etcd.forward : etcd.read;
}

/**
 * Describes the requests that the server applies. Returns undefined if the substep has its own facts, or if its entries hold no request.
 */
function applied({ from, to, facts }: Substep, node: NodeView, text: InsideText): readonly string[] | undefined {
  const names = facts.length > 0 ? '' : namesOf(node, from, to, text);
  return names === '' ? undefined : text.inside.etcd.apply(from, to, names, node.server?.revision ?? 0);
}

function namesOf({ log }: NodeView, from: number, to: number, text: InsideText): string {
  const names: string[] = [];
  for (let index = from; index <= to; index += 1) {
    const entry = entryAt(log, index);
    if (entry?.data !== undefined && entry.data.length > 0) names.push(entryText(text, entry));
  }
  return names.join(', ');
}

function clipped(text: string): string {
  const [line = ''] = text.split('\n');
  return line.length > MAX_QUOTE_LENGTH || line !== text ? `${line.slice(0, MAX_QUOTE_LENGTH - 1)}…` : line;
}
