/** The labels of the page's buttons, and other everyday ways to give a command, each with the step that does the same. */
import { EXPRESSION_WORDS } from '../condition/names.ts';
import { meantBy } from '../file/meant.ts';
import type { StepContext } from './context.ts';
import { either, type Guess, reading, withNotes } from './guesses.ts';
import { MESSAGE_PHRASES } from './message-phrases.ts';
import { isOptionName } from './option-names.ts';
import { followers, followersOf, inManualMode, isLeader, isRole, match, type Phrase, type Rewrite, type Slots } from './phrases.ts';

const AT = '( (at|to|on|from|via|through))?';
const WRITE = '(client )?(put|writes?|set|propose)( (a|the) (value|key)|( value| key)(?! (to|=) ))?';

/** A longer series of writes is left to the steady client. */
const MOST_WRITES = 5;

/** Returns undefined where the key is more likely a count, a time limit or a setting, as in "set latency 50ms". */
function write(key: string, value: string | undefined, node: string, context: StepContext): string | undefined {
  const isNamedWrite = /\b(?:put|writes?|propose)\b/i.test(context.typed) || context.writes.some((each) => each.key === key);
  const isSetting = !isNamedWrite && (isOptionName(key) || EXPRESSION_WORDS.names.includes(key));
  return isSetting || key === 'for' ? undefined : `put ${key} = ${value} at ${node}`;
}

/** Whether the words after `=` are all part of the value, and not a node, a time limit or a second step. */
function isOneValue(quoted: string): boolean {
  const words = quoted.slice(1, -1).toLowerCase().split(/\s+/);
  const hasSyntax = words.some((word) => /^(?:at|to|on|from|via|through|and|then|for|within|by|every|after|when)$|;/.test(word));
  return (
    words.length > 1 && !hasSyntax && !/^[\d.,]+$/.test(words[0] ?? '') && meantBy(words.at(-1) ?? '', ['leader', 'follower']) === undefined
  );
}

const severalWrites: Rewrite = ([count, node = 'leader']) =>
  Number(count) > MOST_WRITES
    ? withNotes({ lines: ['write-every 20ms', `after ${20 * Number(count)}ms: write-every off`] }, 'steadyWrites')
    : Array.from({ length: Number(count) }, (_, index) => `put x = ${index + 1} at ${node}`);

const CLIENT: readonly Phrase[] = [
  ['(stop( the)?( steady)? writes|steady writes off)', 'write-every off'],
  ['(steady[ -]writes( on)?|writes?[ -]every)(( every)? <time>)?', ([time = '100ms']) => `write-every ${time}`],
  [`${WRITE}( (at|to|on) <node>)?`, ([node = 'leader']) => `put x = 1 at ${node}`],
  [`${WRITE} <number> (more |new )?(values?|entr(y|ies)|keys?|writes?|commands?|times)(${AT} <node>)?`, severalWrites],
  [`${WRITE} <text> = <text> (at|to|on) all( nodes)?`, 'put $1 = $2 at leader'],
  [`${WRITE} (at|to|on) <node>:? <text> = <text>`, 'put $2 = $3 at $1'],
  [
    `${WRITE} <text>( ==?| to|,)? <text>(${AT} <node>)?`,
    ([key = '', value, node = 'leader'], context) => write(key.replace(/:$/, ''), value === 'at' ? '1' : value, node, context),
  ],
  [`${WRITE} <text> = <words> (at|to|on) <node>`, ([key = '', value, node = ''], context) => write(key, value, node, context)],
  [
    `${WRITE} <text> = <words>`,
    ([key = '', value = ''], context) => (isOneValue(value) ? write(key, value, 'leader', context) : undefined),
  ],
  [
    `(get|read)(( the| a)? value)?( (at|on|from) <node>)?`,
    ([node = 'leader'], { writes }) => `get ${writes.at(-1)?.key ?? 'x'} at ${node}`,
  ],
  [`(get|read)(( the)? (value|key)( of)?)? <text>(${AT} <node>)?`, ([key, node = 'leader']) => `get ${key} at ${node}`],
  [`(delete|del)( key)? <text>(${AT} <node>)?`, ([key, node = 'leader']) => (key === 'node' ? undefined : `delete ${key} at ${node}`)],
  [
    `cas <text>( from| =)? <text>( to| ->)? <text>(${AT} <node>)?`,
    ([key, from, to, node = 'leader']) => `cas ${key} from ${from} to ${to} at ${node}`,
  ],
];

/** Repeats a command for several nodes. Followers go from the last to the first, because a crash renumbers those after it. */
function repeated(verb: string, list: string): readonly string[] {
  const nodes = list.split(' ');
  const byPlace = nodes.filter((node) => node.startsWith('follower')).sort((a, b) => Number(b.slice(9, -1)) - Number(a.slice(9, -1)));
  return [...byPlace, ...nodes.filter((node) => !byPlace.includes(node))].map((node) => `${verb} ${node}`);
}

function forEach(verb: string): Rewrite {
  return ([list = '']) => repeated(verb, list);
}

/** Words such as "restore" and "bring back" undo whichever fault the node has. */
const undoFault: Rewrite = ([node = ''], { crashed, paused, isolated }) => {
  if (crashed.has(node)) return `restart ${node}`;
  if (paused.has(node)) return `resume ${node}`;
  return isolated.has(node) ? withNotes({ lines: ['heal'] }, 'heal') : undefined;
};

const crashSome: Rewrite = ([count], { nodes }) => {
  const first = repeated('crash', nodes.slice(0, Number(count)).join(' '));
  const spareLeader = Number(count) < nodes.length ? repeated('crash', followers(Number(count)).join(' ')) : [];
  return either(reading('anyRole', first), reading('onlyFollowers', spareLeader));
};

function undoAll(verb: string, affected: ReadonlySet<string>): readonly string[] {
  return [...affected].some(isRole) ? [] : [...affected].map((node) => `${verb} ${node}`);
}

const CRASH = '(crash|kill|stop|fail|shut ?down|power off)';
const RESTART = '(restart|reboot|recover|revive|start|bring (back|up))';
const ALL = '[ -](all( the)?( crashed)?( nodes)?|every(one|body| node)|both|(the )?cluster)';

const NODES: readonly Phrase[] = [
  [`${CRASH}${ALL}`, (_, { nodes, typed }) => (typed.includes('both') ? [] : nodes.map((node) => `crash ${node}`))],
  [`${RESTART}(${ALL})?`, (_, { crashed }) => undoAll('restart', crashed)],
  [`${RESTART}(${ALL}| .*followers)`, (_, { nodes }) => nodes.map((node) => `restart ${node}`), 'restartAll'],
  [`resume(${ALL})?`, (_, { paused }) => undoAll('resume', paused)],
  ['(recover|revive|restore|repair|rejoin|bring (back|up)|wake( up)?) <node>', undoFault],
  [`${CRASH} <number> nodes`, crashSome],
  ['stop <nodes>', ([list = '']) => either(reading('crash', repeated('crash', list)), reading('pause', repeated('pause', list)))],
  [`${CRASH} <node>`, 'crash $1'],
  [`${CRASH} <nodes>`, forEach('crash')],
  ['<node> (crash(es)?|dies|fails)', 'crash $1'],
  [`${RESTART} <node>`, 'restart $1'],
  [`${RESTART} <nodes>`, forEach('restart')],
  ['<node> (restarts?|recovers)', 'restart $1'],
  ['(pause|freeze|suspend) <node>', 'pause $1'],
  ['(pause|freeze|suspend) <nodes>', forEach('pause')],
  ['(resume|unpause|unfreeze|wake( up)?) <nodes>', forEach('resume')],
  ['slow( down)?[ -](the )?disk( of| on| at)? <node>(( to| by)? <time>)?', ([node, time = '100ms']) => `flush-latency ${node} ${time}`],
  ['(wipe|erase|lose|destroy)( the)?[ -]disk( of| on| at)? <node>', 'lose-disk $1', 'lostDisk'],
];

/** Starts the machine first, unless it exists. */
function join(change: 'add' | 'learner'): Rewrite {
  return ([node], { machines }) => {
    const isNew = node === undefined || Number(node) > machines;
    return [...(isNew ? ['add-machine'] : []), `conf-change at leader ${change} ${isNew ? machines + 1 : node}`];
  };
}

const election: Rewrite = ([list = 'follower'], { isManual }) =>
  list.split(' ').map((node) => `${isManual ? 'timeout' : 'campaign'} ${node}`);

function campaignOrTransfer([node]: Slots, { isManual, typed }: StepContext): Guess {
  const campaign = reading('campaign', `${isManual ? 'timeout' : 'campaign'} ${node}`);
  const transfer = reading('transfer', `transfer-leader leader to ${node}`);
  return /\belect/i.test(typed) ? either(campaign, transfer) : either(transfer, campaign);
}

const RAFT: readonly Phrase[] = [
  ['elect <node>( as)?( the)?( leader)?', campaignOrTransfer],
  ['(time[ -]?out|campaign|elect|((trigger|start|force)( an?)? )?election( timeout)?)(( at| on| of| for)? <nodes>)?', election, 'timeout'],
  ['<node> (times? ?out|campaigns|starts an election)', election, 'timeout'],
  ['(send( a)? )?heartbeats?(( from| at)? <node>)?', ([node = 'leader'], context) => inManualMode(`timeout ${node}`, context), 'heartbeat'],
  ['(transfer|move)([ _-](the )?leader(ship)?)?( to| here)? <node>', 'transfer-leader leader to $1'],
  ['(transfer|move)([ _-](the )?leader(ship)?)?( from)? <node>( to| ->)? <node>', 'transfer-leader $1 to $2'],
  ['transfer[ -]leader(ship)?( here)?', 'transfer-leader leader to follower'],
  ['make <node>( the)? leader', campaignOrTransfer],
  ['((take( a)?[ -])?snapshot|compact(( the)? log)?)(( at| on| of)? <node>)?', ([node = 'leader']) => `snapshot ${node}`],
  ['add( as)?( a)?[ -]learner( <node>)?', join('learner'), 'join'],
  ['add( a node| <node>) as( a)? learner', join('learner'), 'join'],
  ['(add|join)(( as)?( a)?( new)?[ -](node|voter|member|server|machine))?( <node>)?( as( a)? voter| to the cluster)?', join('add'), 'join'],
  ['promote( to voter| learner)?( <node>)?( to( a)? voter)?', ([node], { machines }) => `conf-change at leader add ${node ?? machines}`],
  [
    '(remove([ -](voter|member|node|machine))?|delete node)( <node>)?( from( the)? cluster)?',
    ([node = 'follower']) => `conf-change at leader remove ${node}`,
  ],
  ['leave joint( consensus)?', 'conf-change at leader'],
  ['conf[ -]change <any> at <node>', 'conf-change at $2 $1'],
  ['conf[ -]change <any>', 'conf-change at leader $1'],
];

/** Returns the sides of a partition, each as a list of nodes or `rest`. */
function sidesOf(text: string, context: StepContext): readonly string[] | undefined {
  const rest = '(the )?(rest|others?( nodes)?|every(one|body)( else)?|all( others)?)';
  const separator = [
    / ?(?:[|/;]|<->|\b(?:from|vs|versus|against)\b) ?/,
    /(?<=[\]}]|\d\)(?=,? ?\(| and \()),? ?(?:and )?(?=[[{(])/,
    /(?<=\w,? \w+) and (?=\w+,? \w)| and (?=(?:the )?rest)/,
    /(?<=\d \d), (?=\d \d)/,
  ];
  const parts = separator.map((each) => text.split(each)).find(({ length }) => length > 1) ?? [text];
  const sides = parts.map((part) => (match(rest, part, context) ? 'rest' : match('<nodes>', part, context)?.[0]));
  return sides.every((side) => side !== undefined) ? sides : undefined;
}

const partition: Rewrite = ([text = ''], context) => {
  const sides = sidesOf(text, context);
  if (sides === undefined) return undefined;
  const [first = '', second = 'rest'] = sides;
  const command = `partition ${[first, second, ...sides.slice(2)].join(' | ')}`;
  const named = sides.flatMap((side) => side.split(' '));
  if (second === 'rest' || named.includes('rest')) {
    const mayMeanEach = /\b(?:isolate|cut off)\b/i.test(context.typed) && first.includes(' ') && sides.length <= 2;
    return mayMeanEach ? either(reading('oneGroup', command), reading('eachAlone', repeated('isolate', first))) : command;
  }
  if (named.length >= context.nodes.length) return command;
  const cuts = sides.length === 2 ? first.split(' ').flatMap((one) => second.split(' ').map((other) => `cut ${one} <-> ${other}`)) : [];
  const [between, groups] = [reading('onlyBetween', cuts), reading('othersAlone', command)];
  return named.length === 2 ? either(between, groups) : either(groups, between);
};

const slowNode: Rewrite = ([node = '', time = '50ms'], context) => {
  const peers = isLeader(node, context) ? followersOf(node, context) : ['leader'];
  const links = peers.map((peer) => `link ${node} <-> ${peer} latency ${time}`);
  return either(reading('slowLinks', links), reading('slowDisk', `flush-latency ${node} ${time}`));
};

const withLeader = (count: number): string => `partition ${['leader', ...followers(Math.max(0, count - 1))].join(' ')} | rest`;
const LINK = '( the)?( link| both directions)?( between)? <node>( (and|from|<->|-) |,? |-)<node>';
const ONE_WAY = '( the)?( link)?( from)? <node> (to|->|>) <node>';
const HEAL = '(heal|reconnect|connect|rejoin|restore|repair|unisolate|unpartition|uncut)';

const NETWORK: readonly Phrase[] = [
  ['(isolate|disconnect|cut( off)?) <node>( off)?( from (the )?(rest|others|cluster|all|everyone))?', 'isolate $1'],
  [`(cut|disconnect|break|block)${ONE_WAY}`, 'cut $1 -> $2'],
  [`(cut|disconnect|break|block)${LINK}`, 'cut $1 <-> $2'],
  ['cut <node> <-> (all|rest|others)', 'isolate $1'],
  ['cut <node> -> (all|rest|followers)', ([node = ''], context) => followersOf(node, context).map((to) => `cut ${node} -> ${to}`)],
  ['cut (all|rest|followers) -> <node>', ([node = ''], context) => followersOf(node, context).map((from) => `cut ${from} -> ${node}`)],
  ['(slow( down)?|delay) <node>(( by)? <time>)?', slowNode],
  ['isolate <node> from <node>', 'cut $1 <-> $2'],
  ['((partition|put) )?(the )?leader in(to)? (the |a )?minority', (_, { nodes }) => withLeader(Math.floor((nodes.length - 1) / 2))],
  ['((partition|put) )?(the )?leader in(to)? (the |a )?majority', (_, { nodes }) => withLeader(Math.floor(nodes.length / 2) + 1)],
  ['bridge', (_, { nodes }) => `partition ${nodes.slice(0, nodes.length / 2 + 1).join(' ')} | ${nodes.slice(nodes.length / 2).join(' ')}`],
  ['draw a partition|partition groups', 'partition 1 2 | rest'],
  ['(partition|split|separate|isolate|cut off)( the)?( network| cluster)?( into)?( groups)? <any>', partition],
  [`${HEAL}( the)?([ -](all( links)?|everything|network|partition|cluster))?`, 'heal'],
  [`${HEAL} <node>`, 'heal', 'heal'],
  [`${HEAL}${ONE_WAY}`, 'heal $1 -> $2'],
  [`${HEAL}${LINK}`, 'heal $1 <-> $2'],
  [`(set )?(latency|delay|slow( down)?)${ONE_WAY}( to| by| =)? <time>`, 'link $1 -> $2 latency $3'],
  [`(set )?(latency|delay|slow( down)?)${LINK}( to| by| =)? <time>`, 'link $1 <-> $2 latency $3'],
  [`link${LINK} (latency|delay) <time>`, 'link $1 <-> $2 latency $3'],
  [`(link|loss)${LINK}( loss)? <number> ?%`, ([from, to, share]) => `link ${from} <-> ${to} loss ${Number(share) * 10}`, 'perThousand'],
  ['link <any> <number> ?%', ([settings, share]) => `link ${settings} ${Number(share) * 10}`, 'perThousand'],
  ['((switch to|enter|choose|mode:?) )?manual( mode)?:?( on)?', 'manual on'],
  ['((switch to|choose|mode:?) )?(timed|auto(matic)?)( mode)?( on)?|manual mode off', 'manual off'],
  ['hold( all)?( messages)?', 'hold-all on'],
];

const STEPS: readonly Phrase[] = [
  ['(wait|sleep|run|play|advance|pause(?= for| [\\d.]+m?s))( for| by)? <time>', 'wait $1'],
  ['wait <time> to <time>', 'after $1 to $2: wait'],
  ['let <text> (=|be) ((an|the )?other follower)( .*)?', 'let $1 = follower(2)'],
  ['let <text> = follower (not|other than|except|!=) <node>', 'let $1 = follower(2)'],
  ['let <text> = (the )?term (of|on|at) <node>', 'let $1 = nodes[$2].term'],
  [
    '(let |var |const )?<text>( :? ?==?| be| is)? <node>',
    ([name = '', node = ''], { typed }) => {
      const isDefinition = /\b(?:let|var|const) /i.test(typed) || (typed.includes('=') && isRole(node));
      return isDefinition ? `let ${isRole(name) ? 'chosen' : name.toLowerCase().replace(/\W/g, '_')} = ${node}` : undefined;
    },
  ],
  ['<text> = <text>( (at|on) <node>)?', ([key = '', value, node = 'leader'], context) => write(key, value, node, context)],
];

export const COMMAND_PHRASES: readonly Phrase[] = [...MESSAGE_PHRASES, ...NODES, ...RAFT, ...NETWORK, ...CLIENT, ...STEPS];
