/** Everyday ways to drop, hold or delay messages. Most of them can mean one message in flight, or all later messages. */
import type { StepContext } from './context.ts';
import { either, type Guess, reading, withNotes } from './guesses.ts';
import { followersOf, inManualMode, isLeader, type Phrase, type Rewrite } from './phrases.ts';
import type { Meaning, Note } from './text/en.ts';

const VERBS = ['drop', 'deliver', 'hold', 'release', 'duplicate', 'delay'] as const;
type Verb = (typeof VERBS)[number];

/** The messages that a line describes. Whatever the line leaves out is undefined. */
interface Messages {
  readonly type: string | undefined;
  readonly from: string | undefined;
  readonly to: string | undefined;
}

const ENDS = '( (messages?|rpcs?))?(( from)? <node>)??( (to|->|for) <node>)?';
const SINGULAR = /\b(?:an?|one|next|first|message|rpc)\b(?!\()/i;
const PLURAL = /\b(?:all|messages|rpcs|heartbeats|\w*votes|requests|replies|responses|acks|appends|writes|snapshots)\b/i;
const DEFAULT_DELAY = '50ms';

const isReply = (type: string): boolean => /reply|Resp/.test(type);

/** Guesses the ends of a link that the line leaves out. Requests usually come from the leader, and replies go to it. */
function endsOf({ type = '', from, to }: Messages, context: StepContext): string {
  if (from === undefined && to === undefined) return '';
  // Any node can take part in an election, so a neighbour serves as the other end.
  if (type.includes('Vote')) return ` ${from ?? `next(${to})`} -> ${to ?? `next(${from})`}`;
  const [sender, receiver] = isReply(type) ? ['follower', 'leader'] : ['leader', 'follower'];
  const isToLeader = type === '' && to !== undefined && isLeader(to, context);
  return ` ${from ?? (isToLeader ? 'follower' : sender)} -> ${to ?? receiver}`;
}

/** Returns the nodes that `node` exchanges messages with. A file cannot list the others of a named follower, so that has only the leader. */
function peersOf(node: string, context: StepContext): readonly string[] {
  if (isLeader(node, context)) return followersOf(node, context);
  return context.nodes.includes(node) ? context.nodes.filter((other) => other !== node) : ['leader'];
}

/** Returns every link on which the messages can travel. */
function linksOf({ type, from, to }: Messages, context: StepContext): readonly string[] {
  if (from !== undefined) return (to === undefined ? peersOf(from, context) : [to]).map((peer) => `${from} -> ${peer}`);
  if (to !== undefined) return peersOf(to, context).map((peer) => `${peer} -> ${to}`);
  if (type === undefined || type.includes('Vote')) return [];
  return linksOf(isReply(type) ? { type, from, to: 'leader' } : { type, from: 'leader', to }, context);
}

/** A bare "vote" is taken for the request, although it may mean the reply. */
function noteOnVotes({ typed }: StepContext): Note | undefined {
  return /(?<!request[ _-]?|pre[ _-]?)\bvotes?\b(?![ _-]?(?:req|repl|resp))/i.test(typed) ? 'vote' : undefined;
}

function filters(verb: Verb, messages: Messages, context: StepContext): readonly string[] {
  const { type = '', from, to } = messages;
  const isEverywhere = from === undefined && to === undefined;
  if (type.includes('Vote') && !isEverywhere) return linksOf(messages, context).map((link) => `filter ${link} ${verb} ${type}`);
  // Only a leader sends its requests or receives their replies, so naming only that end means every link.
  const [leader = 'leader', follower] = isReply(type) ? [to, from] : [from, to];
  const isBroadcast = follower === undefined && isLeader(leader, context);
  return [isBroadcast ? `filter-all ${verb} ${type}` : `filter${endsOf(messages, context)} ${verb} ${type}`];
}

/** Returns the commands that do to all later messages what `verb` does to one. */
function lastingCommands(verb: Verb, messages: Messages, time: string, context: StepContext): readonly string[] {
  const onLinks = (setting: string): readonly string[] => linksOf(messages, context).map((link) => `link ${link} ${setting}`);
  const hasType = messages.type !== undefined;
  switch (verb) {
    case 'drop':
      return hasType ? filters(verb, messages, context) : linksOf(messages, context).map((link) => `cut ${link}`);
    case 'hold':
      return hasType ? filters(verb, messages, context) : onLinks('hold on');
    case 'release':
      return hasType ? [] : onLinks('hold off');
    case 'delay':
      return onLinks(`latency ${time}`);
    case 'duplicate':
      return onLinks('duplicate 1000');
    case 'deliver':
      return [];
  }
}

/** Offers the command for one message of each kind, and its lasting form, in the order that the line's words suggest. */
function bothMeanings(verb: Verb, kinds: readonly Messages[], time: string, context: StepContext): Guess {
  const suffix = verb === 'delay' ? ` by ${time}` : '';
  const single = reading(
    'oneMessage',
    kinds.map((each) => `${verb} ${each.type ?? 'AppendEntries'}${endsOf(each, context)}${suffix}`),
  );
  const hasType = kinds.some(({ type }) => type !== undefined);
  const meaning: Meaning = hasType && (verb === 'drop' || verb === 'hold') ? 'laterOfType' : 'laterMessages';
  const lasting = reading(
    meaning,
    kinds.flatMap((each) => lastingCommands(verb, each, time, context)),
  );
  // "drop AppendEntries to all" has its "all" in the receivers.
  const words = context.typed.replace(/(?:to|->) +all\b/, '');
  const meansAll = PLURAL.test(words) || (!hasType && !SINGULAR.test(words));
  const guess = meansAll ? either(lasting, single) : either(single, lasting);
  return withNotes(guess, !hasType && !meansAll ? 'types' : undefined, noteOnVotes(context));
}

function phrasesOf(verb: Verb): readonly Phrase[] {
  const word = verb === 'drop' ? '(drop|lose)' : verb;
  const start = `${word}( (the|an?|one|all))?( next| first)?`;
  const end = verb === 'delay' ? '(( by| for)? <time>)?' : '';
  const onLink: Rewrite = ([type, from, to, time = DEFAULT_DELAY], context) => bothMeanings(verb, [{ type, from, to }], time, context);
  const toNodes =
    (receivers: (from: string, list: string, context: StepContext) => readonly string[]): Rewrite =>
    ([type, from = 'leader', list = '', time = DEFAULT_DELAY], context) => {
      const kinds = receivers(from, list, context).map((to) => ({ type, from, to }));
      return bothMeanings(verb, kinds, time, context);
    };
  const toFollowers = toNodes((from, _, context) => followersOf(from, context));
  return [
    [
      `${word}( all)? <type>(( from)? <node>)? (to|->) (all( followers)?|followers|everyone|rest|\\*)${end}`,
      ([type, from, time], context) => toFollowers([type, from, '', time], context),
    ],
    [`${start} <type> <node> <node>${end}`, onLink],
    [`${start} <type> <node> -> <nodes>${end}`, toNodes((_, list) => list.split(' '))],
    [`${start} <type>${ENDS}${end}`, onLink],
    [`${start}(?=.*(to|from|->) )${ENDS}${end}`, (slots, context) => onLink([undefined, ...slots], context)],
  ];
}

function filter(verb: Verb): Rewrite {
  return ([type, from, to], context) => withNotes({ lines: filters(verb, { type, from, to }, context) }, noteOnVotes(context));
}

const dropAll: Rewrite = (_, context) => {
  const waiting = inManualMode('drop-all', context);
  if (context.isManual) return waiting;
  return either(reading('waitingMessages', waiting), reading('noLinks', `partition ${context.nodes.join(' | ')}`));
};

export const MESSAGE_PHRASES: readonly Phrase[] = [
  ['deliver[ -](all|everything)( messages)?', (_, context) => inManualMode('deliver-all', context)],
  ['deliver (all|every) <type>', 'deliver $1', 'repeat'],
  ['drop[ -](all|everything)( messages)?', dropAll],
  ['drop (all messages|messages|all)( from)? <node> (to|->) <node>', 'cut $1 -> $2'],
  ['(drop|lose)( all)?( messages)?( between)? <node> (<->|and) <node>', 'cut $1 <-> $2'],
  [`(drop[ -](all|every|by type)|block|filter( drop)?) <type>${ENDS}`, filter('drop'), 'filter'],
  [`hold[ -](all|every) <type>${ENDS}`, filter('hold'), 'filter'],
  ['filter <node> -> <node>( drop)? <type>', 'filter $1 -> $2 drop $3', 'filter'],
  ...VERBS.flatMap(phrasesOf),
];
