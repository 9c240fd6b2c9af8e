/** The store of an etcd member, and the results of commands. They become the headline; the Raft event that carried them is the reason. */

import { type StoreChange, storeChanges } from '#sim';
import { onOneLine, shorten } from '../../log/cell-text.ts';
import { type Context, factOf, sentences } from '../context.ts';
import type { Topic } from '../topic.ts';

export const ETCD_STORE: Topic = {
  amend: (context, clauses) => {
    const { before, after, command } = context;
    const changes = storeChanges(before?.server, after?.server);
    const output = command === undefined ? outputText(context) : undefined;
    const texts = changes.slice(0, MAX_CHANGES).map((change) => changeText(context, change));
    const [headline, ...others] = output === undefined || changes[0]?.kind === 'watch-event' ? texts : [...texts, output];
    if (headline === undefined || headline === clauses.what) return clauses;
    const effect = sentences(context, ...others, changes[0] && context.text.reasons.store.why[changes[0].kind]);
    if (command !== undefined || before?.state !== after?.state || before?.health !== after?.health)
      return { ...clauses, effect: sentences(context, clauses.effect, headline, effect) };
    // Why the client gave up matters more than its error message.
    if (context.frame.event.type === 'timer' && factOf(context, 'EndpointTried') !== undefined)
      return { ...clauses, effect: sentences(context, clauses.effect, headline, effect) };
    const raftEvent = clauses.result ?? clauses.what;
    if (before?.commit !== after?.commit || context.frame.event.type === 'stored')
      return { ...clauses, result: headline, cause: sentences(context, effect, raftEvent) };
    const isRead = context.message?.type === 'MsgReadIndexResp' && output !== undefined;
    const because = effect ?? (isRead ? context.text.reasons.store.readServed : context.text.reasons.store.output);
    return { ...clauses, what: headline, result: undefined, because, details: sentences(context, raftEvent, clauses.details) };
  },
};

const MAX_CHANGES = 3;
const MAX_OUTPUT_LETTERS = 70;

/** Returns what the event printed, as one sentence. */
export function outputText({ frame, id, text: { story } }: Context, letters: number = MAX_OUTPUT_LETTERS): string | undefined {
  const output = frame.facts
    .flatMap((fact) => (fact.type === 'Printed' ? fact.text : []))
    .join('')
    .trim();
  if (output === '') return undefined;
  // etcdctl logs a line of JSON before its error message.
  const line = (/^Error: .*/m.exec(output)?.[0] ?? output).replaceAll(/\s*\n\s*/g, ' · ').replace(/\.$/, '');
  if (output.startsWith('+-')) return story.sentence(story.headline.printedTable(id));
  const headline = story.headline.printed(id, shorten(line, letters));
  return headline.endsWith('…') ? headline : story.sentence(headline);
}

const MAX_LISTED_KEYS = 3;

function keyList(keys: readonly string[]): string {
  const listed = keys.slice(0, MAX_LISTED_KEYS).map(onOneLine).join(', ');
  return keys.length > MAX_LISTED_KEYS ? `${listed}, …` : listed;
}

function changeText(context: Context, change: StoreChange): string {
  const { id, text, after, previous } = context;
  const words = text.reasons.store;
  switch (change.kind) {
    case 'alarm':
    case 'disarm':
      return words[change.kind](id, change.name);
    case 'grant':
      return words.grant(id, change.lease.ttl);
    case 'expiry':
    case 'revoke':
      return words[change.kind](id, keyList(change.lease.keys));
    case 'store-compaction':
      return words.compaction(id, change.revision);
    case 'watch-start':
      return words.watchStarts(onOneLine(change.key), change.from);
    case 'watch-event':
      return change.isReplay ? words.watchReplays(change.from, change.to) : words.watchReceives(change.to);
    case 'revision': {
      const isFirst =
        after?.state === 'StateLeader' &&
        previous?.nodes.every(({ cluster, server }) => cluster !== after?.cluster || (server?.revision ?? 0) < change.revision);
      return (isFirst ? words.newRevision : words.reachesRevision)(id, change.revision);
    }
  }
}
