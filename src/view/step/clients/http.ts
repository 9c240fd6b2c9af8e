/** The requests and responses of raftexample's HTTP API. */

import type { HttpExchange } from '#sim';
import { shorten } from '../../log/cell-text.ts';
import type { FirstPageCatalogue } from '../../text/catalogue.ts';
import { say, sentences, withOutcomes } from '../context.ts';
import type { Mark, RequestLines } from '../mark.ts';
import { pointsAt } from '../run.ts';
import type { MarkContext, Topic } from '../topic.ts';

const MAX_LETTERS = 12;

export const HTTP_API: Topic = {
  narrate: (context) => {
    const { http, number } = context.frame;
    if (http?.frame !== number || http.method !== 'GET') return undefined;
    const words = context.text.reasons.http;
    const stale = http.newerAt === undefined ? undefined : words.stale(http.newerAt);
    return say(words.answers(http.node, requestText(http), responseText(http)), sentences(context, words.local, stale));
  },
  amend: (context, clauses) => {
    const { http, number } = context.frame;
    return http?.frame === number && http.status === 204 ? withOutcomes(context, clauses, context.text.reasons.http.accepted) : clauses;
  },
};

function requestText({ method, path, value = '' }: HttpExchange): string {
  const request = `${method} /${shorten(path, MAX_LETTERS)}`;
  return method === 'PUT' ? `${request} ${shorten(value, MAX_LETTERS)}` : request;
}

function responseText({ status, value }: HttpExchange): string {
  return status === 200 && value ? shorten(value, MAX_LETTERS) : `${status}`;
}

/** Returns the latest exchange as the client's request. */
export function httpMark(http: HttpExchange, { frame, event, scene }: MarkContext): Mark {
  const isStale = http.newerAt !== undefined;
  const response = responseText(http);
  const lines = ({ marks }: FirstPageCatalogue): RequestLines => [
    requestText(http),
    `→ ${isStale ? marks.request.stale(response) : response}`,
  ];
  return {
    shape: 'request',
    node: http.node,
    state: isStale ? 'stale' : http.status === 404 ? 'failed' : 'done',
    arrow: http.frame === (event?.frame ?? frame).number || pointsAt(scene, 'client') ? 'response' : undefined,
    wordings: (text) => [lines(text)],
    describe: (text) => text.marks.request.at(http.node, lines(text).join(' ')),
  };
}
