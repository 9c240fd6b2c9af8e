/** The requests and responses of raftexample's HTTP API. */

import type { HttpExchange } from '#sim';
import { shorten, UNLIMITED } from '../../log/cell-text.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { type Clauses, type Context, factOf, say, sentences, withOutcomes } from '../context.ts';
import { factSentences } from '../fact-sentences.ts';
import { type Mark, note, type RequestLines, type RequestState } from '../mark.ts';
import { pointsAt } from '../run.ts';
import type { MarkContext, Topic } from '../topic.ts';

/** The letters of a key or a value in the client's label. */
const MAX_LETTERS = 12;

export const HTTP_API: Topic = {
  narrate: (context) => narrateRead(context) ?? narrateForwarded(context),
  amend: (context, clauses) => {
    const { frame, before, after, text } = context;
    const { http } = text.reasons;
    const isDropped = frame.http?.frame === frame.number && factOf(context, 'ProposalDroppedNoLeader') !== undefined;
    const isForgotten = before?.heldProposals !== undefined && after?.health !== 'up';
    const savesFirst = after?.state === 'StateLeader' && (factOf(context, 'FlushStarted')?.messages ?? 0) > 0;
    const holding = frame.facts.filter(({ type }) => type === 'ProposalHeld' || type === 'ProposalsReleased');
    const outcomes = [...factSentences(text, holding), savesFirst ? http.savesFirst : undefined, clientOutcome(context)];
    return withOutcomes(context, clauses, isForgotten ? http.forgotten : undefined, ...outcomes, isDropped ? http.notHeld : undefined);
  },
  marks: ({ frame }) =>
    frame.nodes.flatMap(({ id, heldProposals }) =>
      heldProposals === undefined ? [] : [note(id, ({ marks }) => marks.heldProposals(heldProposals.length), { isProminent: true })],
    ),
};

function narrateRead(context: Context): Clauses | undefined {
  const { http, number } = context.frame;
  if (http?.frame !== number || http.method !== 'GET') return undefined;
  const words = context.text.reasons.http;
  const stale = http.newerAt === undefined ? undefined : words.stale(http.newerAt);
  return say(words.answers(http.node, requestText(http, UNLIMITED), responseText(http, UNLIMITED)), sentences(context, words.local, stale));
}

/** A forwarded proposal that waits has not reached the core, so the general narration of its message does not apply. */
function narrateForwarded(context: Context): Clauses | undefined {
  const { message, t, id } = context;
  return message !== undefined && factOf(context, 'ProposalHeld') !== undefined ? say(t.proposal(id, message.from)) : undefined;
}

/** Says what the client of a write or of a membership change learns in this event. */
function clientOutcome({ frame: { http, number }, text }: Context): string | undefined {
  const words = text.reasons.http;
  if (http?.endedIn === number) return http.status === 204 ? words.unblocked : words.aborted;
  if (http?.frame !== number || http.method === 'GET') return undefined;
  return http.status === 204 ? words.accepted : words.blocked;
}

function requestText({ method, path, value = '' }: HttpExchange, letters: number): string {
  const request = `${method} /${shorten(path, letters)}`;
  return method === 'PUT' ? `${request} ${shorten(value, letters)}` : request;
}

function responseText({ status, value }: HttpExchange, letters: number): string {
  return status === 200 && value ? shorten(value, letters) : `${status}`;
}

function stateOf({ status, newerAt, endedIn }: HttpExchange): RequestState {
  if (status === 0) return endedIn === undefined ? 'waiting' : 'failed';
  if (newerAt !== undefined) return 'stale';
  return status === 404 ? 'failed' : 'done';
}

function outcomeLine(http: HttpExchange, { marks: { request } }: Catalogue, letters: number): string {
  if (http.status === 0) return http.endedIn === undefined ? request.silence : `→ ${request.failed}`;
  return `→ ${http.newerAt === undefined ? responseText(http, letters) : request.stale(responseText(http, letters))}`;
}

/** Returns the latest exchange as the client's request. */
export function httpMark(http: HttpExchange, { frame, event, scene }: MarkContext): Mark {
  const state = stateOf(http);
  const lines = (text: Catalogue, letters: number): RequestLines => [requestText(http, letters), outcomeLine(http, text, letters)];
  const isFresh = (http.endedIn ?? http.frame) === (event?.frame ?? frame).number || pointsAt(scene, 'client');
  const response = isFresh && http.status !== 0 ? 'response' : undefined;
  return {
    shape: 'request',
    node: http.node,
    state,
    arrow: state === 'waiting' ? 'request' : response,
    wordings: (text) => [lines(text, MAX_LETTERS)],
    describe: (text) => text.marks.request.at(http.node, lines(text, UNLIMITED).join(' ')),
  };
}
