/** The labels of the page's buttons, and other everyday ways to give a command, each with the step that does the same. */
import type { StepContext } from './context.ts';
import { followers, isRole, match, type Phrase, type Rewrite } from './phrases.ts';

const AT = '( (at|to|on|from|via|through))?';
const WRITE = '(client )?(put|writes?|set|propose)( (a|the) (value|key)| value| key)?';

const CLIENT: readonly Phrase[] = [
  ['(stop( the)?( steady)? writes|steady writes off)', 'write-every off'],
  ['(steady[ -]writes( on)?|writes?[ -]every)(( every)? <time>)?', ([time = '100ms']) => `write-every ${time}`],
  [`${WRITE}( (at|to|on) <node>)?`, ([node = 'leader']) => `put x = 1 at ${node}`],
  [`${WRITE} <text> = <text> (at|to|on) all( nodes)?`, 'put $1 = $2 at leader'],
  [`${WRITE} (at|to|on) <node>:? <text> = <text>`, 'put $2 = $3 at $1'],
  [
    `${WRITE} <text>( ==?| to|,)? <text>(${AT} <node>)?`,
    ([key = '', value, node = 'leader']) =>
      value === 'at' ? `put ${key} = 1 at ${node}` : `put ${key.replace(/:$/, '')} = ${value} at ${node}`,
  ],
  [
    `${WRITE} <text> = <any> at <node>`,
    ([key, value = '', node]) => (/[="]/.test(value) ? undefined : `put ${key} = "${value}" at ${node}`),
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
function forEach(verb: string): Rewrite {
  return ([list = '']) => {
    const nodes = list.split(' ');
    const byPlace = nodes.filter((node) => node.startsWith('follower')).sort((a, b) => Number(b.slice(9, -1)) - Number(a.slice(9, -1)));
    return [...byPlace, ...nodes.filter((node) => !byPlace.includes(node))].map((node) => `${verb} ${node}`);
  };
}

/** A fault that lasts for a time. A role gets a name, so that the same node recovers. */
function temporary(verb: string, undo: string): Rewrite {
  return ([node = '', time]) => {
    const name = isRole(node) ? 'chosen' : node;
    return [...(isRole(node) ? [`let ${name} = ${node}`] : []), `${verb} ${name}`, `after ${time}: ${undo} ${name}`];
  };
}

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
  [`${CRASH} <node> for <time>`, temporary('crash', 'restart')],
  ['(pause|freeze) <node> for <time>', temporary('pause', 'resume')],
  [`${CRASH} <number> nodes`, ([count], { nodes }) => nodes.slice(0, Number(count)).map((node) => `crash ${node}`)],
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
  ['(wipe|erase|lose|destroy)( the)?[ -]disk( of| on| at)? <node>', 'lose-disk $1'],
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

const RAFT: readonly Phrase[] = [
  ['(time[ -]?out|campaign|elect|((trigger|start|force)( an?)? )?election( timeout)?)(( at| on| of| for)? <nodes>)?', election, 'timeout'],
  ['<node> (times? ?out|campaigns|starts an election)', election, 'timeout'],
  [
    '(send( a)? )?heartbeats?(( from| at)? <node>)?',
    ([node = 'leader'], { isManual }) => [...(isManual ? [] : ['manual on']), `timeout ${node}`],
    'manual',
  ],
  ['(transfer|move)([ _-](the )?leader(ship)?)?( to| here)? <node>', 'transfer-leader leader to $1'],
  ['(transfer|move)([ _-](the )?leader(ship)?)?( from)? <node>( to| ->)? <node>', 'transfer-leader $1 to $2'],
  ['transfer[ -]leader(ship)?( here)?', 'transfer-leader leader to follower'],
  ['make <node>( the)? leader', 'transfer-leader leader to $1'],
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

function groups(text: string, context: StepContext): string | undefined {
  const rest = '(the )?(rest|others?( nodes)?|every(one|body)( else)?|all( others)?)';
  const separator = [
    / ?(?:[|/;]|<->|\b(?:from|vs|versus|against)\b) ?/,
    /(?<=[\]}]|\d\)(?=,? ?\(| and \()),? ?(?:and )?(?=[[{(])/,
    /(?<=\w,? \w+) and (?=\w+,? \w)| and (?=(?:the )?rest)/,
    /(?<=\d \d), (?=\d \d)/,
  ];
  const parts = separator.map((each) => text.split(each)).find(({ length }) => length > 1) ?? [text];
  const sides = parts.map((part) => (match(rest, part, context) ? 'rest' : match('<nodes>', part, context)?.[0]));
  return sides.includes(undefined) ? undefined : `partition ${[...sides, ...(sides.length === 1 ? ['rest'] : [])].join(' | ')}`;
}

const withLeader = (count: number): string => `partition ${['leader', ...followers(Math.max(0, count - 1))].join(' ')} | rest`;
const LINK = '( the)?( link| both directions)?( between)? <node>( (and|from|<->|-) |,? |-)<node>';
const ONE_WAY = '( the)?( link)?( from)? <node> (to|->|>) <node>';
const HEAL = '(heal|reconnect|connect|rejoin|restore|repair|unisolate|unpartition|uncut)';

const NETWORK: readonly Phrase[] = [
  ['isolate <node> for <time>', ([node, time]) => [`isolate ${node}`, `after ${time}: heal`], 'heal'],
  ['(isolate|disconnect|cut( off)?) <node>( off)?( from (the )?(rest|others|cluster|all|everyone))?', 'isolate $1'],
  [`(cut|disconnect|break|block)${ONE_WAY}`, 'cut $1 -> $2'],
  [`(cut|disconnect|break|block)${LINK}`, 'cut $1 <-> $2'],
  ['cut <node> <-> (all|rest|others)', 'isolate $1'],
  ['cut <node> -> (all|rest|followers)', ([node = ''], context) => followersOf(node, context).map((to) => `cut ${node} -> ${to}`)],
  ['cut (all|rest|followers) -> <node>', ([node = ''], context) => followersOf(node, context).map((from) => `cut ${from} -> ${node}`)],
  ['partition <any> for <time>', ([text = '', time], context) => [groups(text, context) ?? '', `after ${time}: heal`], 'heal'],
  [
    'slow( down)? <node>(( by)? <time>)?',
    ([node, time = '50ms']) => `link ${node} <-> ${node === 'leader' ? 'follower' : 'leader'} latency ${time}`,
  ],
  ['isolate <node> from <node>', 'cut $1 <-> $2'],
  ['((partition|put) )?(the )?leader in(to)? (the |a )?minority', (_, { nodes }) => withLeader(Math.floor((nodes.length - 1) / 2))],
  ['((partition|put) )?(the )?leader in(to)? (the |a )?majority', (_, { nodes }) => withLeader(Math.floor(nodes.length / 2) + 1)],
  ['bridge', (_, { nodes }) => `partition ${nodes.slice(0, nodes.length / 2 + 1).join(' ')} | ${nodes.slice(nodes.length / 2).join(' ')}`],
  ['draw a partition|partition groups', 'partition 1 2 | rest'],
  [
    '(partition|split|separate|isolate|cut off)( the)?( network| cluster)?( into)?( groups)? <any>',
    ([text = ''], context) => groups(text, context),
  ],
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

/** Guesses the ends of a link that the line leaves out. Requests usually come from the leader, and replies go to it. */
function endsOf(type: string, from: string | undefined, to: string | undefined): string {
  if (from === undefined && to === undefined) return '';
  // Any node can take part in an election, so a neighbour serves as the other end.
  if (type.includes('Vote')) return ` ${from ?? `next(${to})`} -> ${to ?? `next(${from})`}`;
  const [sender, receiver] = /reply|Resp/.test(type) ? ['follower', 'leader'] : ['leader', 'follower'];
  return ` ${from ?? sender} -> ${to ?? receiver}`;
}

const ENDS = '( (messages?|rpcs?))?(( from)? <node>)??( (to|->|for) <node>)?';

function isLeader(node: string, { leaderNames }: StepContext): boolean {
  return node === 'leader' || leaderNames.includes(node);
}

/** Is empty unless the node is a leader. */
function followersOf(node: string, context: StepContext): readonly string[] {
  return isLeader(node, context) ? followers(context.nodes.length - 1 - context.crashed.size) : [];
}

function messagePhrases(verb: string): readonly Phrase[] {
  const word = verb === 'drop' ? '(drop|lose)' : verb;
  const step: Rewrite = ([type = '', from, to, time = '50ms']) =>
    `${verb} ${type}${endsOf(type, from, to)}${verb === 'delay' ? ` by ${time}` : ''}`;
  const toFollowers: Rewrite = ([type, from = 'leader'], context) =>
    followersOf(from, context).flatMap((to) => step([type, from, to], context) ?? []);
  const start = `${word}( (the|an?|one))?( next| first)?`;
  const end = verb === 'delay' ? '(( by| for)? <time>)?' : '';
  const note = verb === 'drop' || verb === 'hold' ? 'oneMessage' : undefined;
  return [
    [`${word}( all)? <type>(( from)? <node>)? (to|->) (all( followers)?|followers|everyone|rest|\\*)`, toFollowers, note],
    [`${start} <type> <node> <node>${end}`, step, note],
    [
      `${start} <type> <node> -> <nodes>`,
      ([type, from, list = ''], context) => list.split(' ').flatMap((to) => step([type, from, to], context) ?? []),
      note,
    ],
    [`${start} <type>${ENDS}${end}`, step, note],
    [`${start}(?= .*(to|from|->) )${ENDS}${end}`, (slots, context) => step(['AppendEntries', ...slots], context), note],
  ];
}

function filter(verb: string): Rewrite {
  return ([type = '', from, to], context) => {
    // Only a leader sends its requests or receives their replies, so naming only that end means every link.
    const [leader = 'leader', follower] = /reply|Resp/.test(type) ? [to, from] : [from, to];
    const isBroadcast = follower === undefined && isLeader(leader, context);
    if (!isBroadcast && type.includes('Vote') && (from === undefined || to === undefined)) return undefined;
    return isBroadcast ? `filter-all ${verb} ${type}` : `filter${endsOf(type, from, to)} ${verb} ${type}`;
  };
}

function inManualMode(command: string): Rewrite {
  return (_, { isManual }) => (isManual ? command : ['manual on', command, 'manual off']);
}

const MESSAGES: readonly Phrase[] = [
  ['deliver[ -](all|everything)( messages)?', inManualMode('deliver-all')],
  ['deliver (all|every) <type>', 'deliver $1', 'repeat'],
  ['drop[ -](all|everything)( messages)?', inManualMode('drop-all')],
  ['drop (all messages|messages|all)( from)? <node> (to|->) <node>', 'cut $1 -> $2'],
  [`(drop[ -](all|every|by type)|block|filter( drop)?) <type>${ENDS}`, filter('drop'), 'filter'],
  [`hold[ -](all|every) <type>${ENDS}`, filter('hold'), 'filter'],
  ['filter <node> -> <node>( drop)? <type>', 'filter $1 -> $2 drop $3', 'filter'],
  ...['drop', 'deliver', 'hold', 'release', 'duplicate', 'delay'].flatMap(messagePhrases),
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
  ['<text> = <text>( (at|on) <node>)?', ([key, value, node = 'leader']) => `put ${key} = ${value} at ${node}`],
];

export const COMMAND_PHRASES: readonly Phrase[] = [...MESSAGES, ...NODES, ...RAFT, ...NETWORK, ...CLIENT, ...STEPS];
