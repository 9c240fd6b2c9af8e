/** The client's requests as the stage draws them: a label beside the node that each has asked. */

import type { NodeId } from '#raft';
import type { RequestWords } from '#view/stage';
import { marksOf, type RequestState } from '#view/step';
import type { Catalogue } from '#view/text';
import { useText } from '../../../session-context.tsx';
import { useIsQuestionOpen, useStageScene } from '../../../state/stage-scene.ts';
import { useMarks } from '../../../state/steps/step.ts';
import { type ClientRoute, useClientRoute } from './client-route.ts';

export interface ClientRequest {
  readonly node: NodeId;
  readonly state: RequestState;
  readonly words: RequestWords;
  readonly description: string;
}

export function useRequests(): readonly ClientRequest[] {
  const text = useText();
  const route = useClientRoute();
  const requests = marksOf(useMarks(), 'request');
  const { hidden } = useStageScene();
  const hidesAnswer = useIsQuestionOpen();
  if (route !== undefined && requests.every(({ arrow }) => arrow === undefined)) return routeRequests(route, text);
  // The reason for a wait may answer the lesson's question, or use a term that it has not introduced.
  const isBrief = hidesAnswer || hidden.includes('logs') || hidden.includes('commits');
  return requests.map(({ node, state, wordings, further = 0 }) => {
    const texts = wordings(text).slice(isBrief ? -1 : 0);
    const description = text.marks.request.at(node, texts[0]?.join(' ') ?? '');
    const uncounted = wordings(text, false).slice(isBrief ? -1 : 0);
    const whole = uncounted.map(([, result]) => result);
    // A stale or lost result gives up its arrow, and then its value, before it gives up the word.
    const isHarm = state === 'stale' || state === 'lost';
    const results = isHarm ? [...whole, ...whole.map((result) => result.replace(/^→ /, '')), text.marks.request[`${state}Alone`]] : whole;
    const words = { requests: [uncounted[0]?.[0].replace(/:$/, '') ?? ''], results, further };
    return { node, state, words, description };
  });
}

/** Each node that the client has tried gets a label, with the number of the attempt if there are several. */
function routeRequests({ name, description, attempts }: ClientRoute, { marks }: Catalogue): readonly ClientRequest[] {
  return attempts.map(({ node, number, hasFailed, hasResponded = false }) => {
    const lines = [attempts.length > 1 ? `${number}. ${name}` : name, ...(hasFailed ? [`→ ${marks.request.failed}`] : [])];
    return {
      node,
      state: hasFailed ? 'failed' : hasResponded ? 'done' : 'waiting',
      words: { requests: lines.slice(0, 1), results: hasResponded ? [`→ ${marks.request.ok}`] : lines.slice(1), further: 0 },
      description,
    };
  });
}
