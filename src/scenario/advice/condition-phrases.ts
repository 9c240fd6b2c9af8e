/** Everyday ways to state a condition, each with the condition that means the same in a file. */
import { ROLES } from '#sim';
import { EXPRESSION_LENGTH } from '../condition/expression.ts';
import type { StepContext } from './context.ts';
import { either, type Guess, reading, withNotes } from './guesses.ts';
import { match, type Phrase, type Rewrite } from './phrases.ts';

const IS = '( (is|are|becomes?|stays?|remains?|to be|==?))?( still| now)?';
const IS_NOT = "( (is not|isn't|is no longer|not|!=))";
const ALL = '(all( the)?( running)?( \\w+)??( nodes| servers)?|every(one|body|where| node)|any( node)?|each node)';
const ON = '( (on|at|in|from|to|by))';
const KEY = '((the )?(value|key|write|put|read|get)( of)? )?<text>';

/** "All followers" and "any node" match `ALL` too, but mean something else. */
function isAllNodes(place: string, context: StepContext): boolean {
  return match(ALL, place, context) !== undefined && !/\b(?:followers|any)\b/.test(place);
}

const noneOf: Rewrite = ([list = ''], context) => {
  const nodes = match('<nodes>', list.replace(/ (?:not|nor|or)\b/g, ''), context)?.[0]?.split(' ');
  return nodes && ['establishedTerm == term', ...nodes.map((node) => `leader != ${node}`)].join(' and ');
};

const LEADERS: readonly Phrase[] = [
  ['(there is )?(no|not( an?)?|zero) leaders?( is)?( elected| exists)?|leader( is| ==?) (none|nobody)', 'no leader'],
  ['(no|not) established( leader)?', 'establishedTerm == 0'],
  [
    'no (new leader|(new )?elections?|leader change)|(the )?same leader|leader( is)? unchanged',
    (_, { leaderNames, typed }) =>
      withNotes({ lines: leaderNames.slice(-1).map((name) => `leader ${name}`) }, /election/i.test(typed) ? 'earlier' : undefined),
  ],
  [
    '(an? )?(new|another|different) leader( is)?( elected| established)?|leader change[sd]',
    (_, { leaderNames }) =>
      leaderNames.length > 0 ? `established not ${leaderNames.at(-1)}` : withNotes({ lines: ['established'] }, 'anyLeader'),
  ],
  ['(there is )?(an? |the )?(leader( is)? )?(elected|established|stable|ready)( leader)?', 'established'],
  ['(there is )?(an? |the )?leader( exists)?', 'leader'],
  ['(exactly |only )?<number> leaders?', 'leaders == $1'],
  ['at most <number> leaders?', 'leaders <= $1'],
  [`(the |new )?leader${IS_NOT} <node>`, 'leader not $1'],
  [`(the |new )?leader${IS} <node>`, 'leader $1'],
  [`established${IS_NOT} <node>`, 'established not $1'],
  ['established( is| at| on| by| ==?)? <node>', 'established $1'],
  ['(new leader|elected) not <node>', 'established not $1'],
  ['(established|leader) not <any>', noneOf],
  ['not leader <node>', 'nodes[$1].role != "leader"'],
];

const each =
  (condition: (node: string) => string): Rewrite =>
  ([list = '']) =>
    list.split(' ').map(condition);

const NODES: readonly Phrase[] = [
  ...ROLES.flatMap((role): Phrase[] => [
    [`<node>${IS_NOT}( an?| the)? ${role}`, `nodes[$1].role != "${role}"`],
    [`not <node> is( an?| the)? ${role}`, `nodes[$1].role != "${role}"`],
    [`<number> ${role}s`, `count("${role}") == $1`],
    [`(role( of)? )?<nodes>([ .]role)?${IS}( an?| the)? ${role}s?( again)?`, each((node) => `node ${node} is ${role}`)],
    [`${role} <node>`, `node $1 is ${role}`],
    [`(an? )?${role}`, `count("${role}") > 0`],
    [`no ${role}s?`, `count("${role}") == 0`],
  ]),
  ['<node> (leads|wins|is elected)', 'leader $1'],
  ['<node> (steps|stepped) down', 'node $1 is follower'],
  [`<nodes>${IS} (crashed|dead|offline)`, each((node) => `node ${node} is down`)],
  [`<nodes>${IS} (up|running|alive|online)`, each((node) => `nodes[${node}].up`)],
  [`<node>${IS} (paused|frozen)`, 'nodes[$1].frozen'],
  [`<node>(${IS_NOT}( a)? (voter|member)|${IS} removed)`, 'leader and not voter($1)'],
  [`<node>${IS}( a)? (voter|member)`, 'voter($1)'],
  ['voter <node>', 'voter($1)'],
  [`(voters|members|cluster size)${IS} <number>`, 'nodes[leader].voters == $1'],
  ['<number> (voters|members)', 'nodes[leader].voters == $1'],
  ['<node>( has| is)? (caught|catches) up', 'leader and nodes[$1].applied == commit'],
  ['<node> vote[sd] for <node>', 'nodes[$1].vote == $2'],
  [`snapshot${ON}? <node>`, 'nodes[$1].snapshot > 0'],
  ['<node> has( a)? snapshot', 'nodes[$1].snapshot > 0'],
];

const COUNTERS: Readonly<Record<string, string>> = {
  term: 'term',
  commit: 'commit(ted)?( ?index)?',
  applied: 'applied( index)?',
  last: '(log length|last( log)? index)',
};
const COMPARISONS: Readonly<Record<string, string>> = {
  '==': '( (==?|is|equals))?',
  '!=': ' (!=|is not)',
  '>=': '( is)? (>=|at least)',
  '<=': '( is)? (<=|at most)',
  '>': '( is)? (>|above|(greater|higher|more) than)',
  '<': '( is)? (<|below|(less|lower) than)',
};

/** Compares a field of every node of `place`. As in `value … on all`, "all" leaves out the nodes that are down. */
function comparisonOn(place: string, comparison: string, context: StepContext): readonly string[] {
  const isAll = isAllNodes(place, context);
  const nodes = isAll ? context.nodes : match('<nodes>', place, context)?.[0]?.split(' ');
  if (nodes === undefined) return [];
  const skipsDown = isAll && context.crashed.size > 0;
  const compare = (node: string): string => `nodes[${node}].${comparison}`;
  const conditions = nodes.map((node) => (skipsDown ? `(not nodes[${node}].up or ${compare(node)})` : compare(node)));
  const joined = conditions.join(' and ');
  return joined.length <= EXPRESSION_LENGTH ? [joined] : conditions;
}

/** Without a sign, `term 2` means that the term has been reached, but an author may well mean exactly that term. */
const inOrPastTerm: Rewrite = ([term, place = ''], context) =>
  either(
    reading('exactly', comparisonOn(place, `term == ${term}`, context)),
    reading('atLeast', comparisonOn(place, `term >= ${term}`, context)),
  );

const NUMBERS: readonly Phrase[] = [
  [
    'log( of| on)? <node> (==?|equals|matches)( log( of| on)?)? <node>',
    'nodes[$1].last == nodes[$2].last and nodes[$1].lastTerm == nodes[$2].lastTerm',
  ],
  ['(entry|index) <number>( is)? committed', 'committed $1'],
  ['(not|no) committed <number>', 'commit < $1'],
  ['(entry|index) <number>( is)? not committed', 'commit < $1'],
  ['committed <number> on <any>', ([index, place = ''], context) => comparisonOn(place, `commit >= ${index}`, context)],
  ['applied <number> on <any>', ([index, place = ''], context) => comparisonOn(place, `applied >= ${index}`, context)],
  ['term <number> (on|at) <any>', inOrPastTerm],
  ...Object.entries(COUNTERS).flatMap(([field, name]) =>
    Object.entries(COMPARISONS).flatMap(([sign, words]): Phrase[] => [
      [`(the )?${name}${words} <text>`, `${field} ${sign} $1`],
      [`(the )?${name} (of|on|at) <node>${words} (the )?${name} (of|on|at) <node>`, `nodes[$1].${field} ${sign} nodes[$2].${field}`],
      [`(the )?${name} (of|on|at) <node>${words} <text>`, `nodes[$1].${field} ${sign} $2`],
      [
        `(the )?${name}${words} <text> (on|at) <any>`,
        ([value, place = ''], context) => comparisonOn(place, `${field} ${sign} ${value}`, context),
      ],
      [`<node>('s| has| is in| in)?[ .]${name}${words} <text>`, `nodes[$1].${field} ${sign} $2`],
      [
        `<any> (has|have|is in|are in) ${name}${words} <text>`,
        ([place = '', value], context) => comparisonOn(place, `${field} ${sign} ${value}`, context),
      ],
    ]),
  ),
];

/** Returns one `value` condition for each node of `place`. */
function valueOn(key: string | undefined, value: string | undefined, place: string, context: StepContext): Guess {
  const written = /^(?:none|null|nil|empty|absent|missing|unset|undefined|deleted)$/.test(value ?? '') ? 'nothing' : value;
  const on = (node: string): string => `value ${key} = ${written} on ${node}`;
  if (/^any\b/.test(place)) return written === 'nothing' ? { lines: [on('all')] } : withNotes({ lines: [on('leader')] }, 'leaderFirst');
  if (!isAllNodes(place, context)) return { lines: match('<nodes>', place, context)?.[0]?.split(' ').map(on) ?? [] };
  const mayExcludeSome = /\ball (?:the )?(?!the |running\b|nodes\b|servers\b)\w/.test(place);
  return withNotes({ lines: [on('all')] }, mayExcludeSome ? 'allRunning' : undefined);
}

/** Without the word `value`, a word is taken for a key only if the file has written it, or if it is a single letter. */
function isKey(key = '', { writes, typed, names }: StepContext): boolean {
  return writes.some((write) => write.key === key) || /\bvalue\b/i.test(typed) || (/^[a-z]$/i.test(key) && !names.has(key));
}

const hasValue: Rewrite = ([key, value, place = 'all'], context) => (isKey(key, context) ? valueOn(key, value, place, context) : []);

/** A key that lacks one value probably has the latest other value that the file has written. */
const lacksValue: Rewrite = ([key, value, place = 'all'], context) => {
  const other = value && context.writes.findLast((write) => write.key === key && write.value !== value)?.value;
  return hasValue([key, other ?? 'nothing', place.replace(/^any\b.*/, 'all')], context);
};

/** Fills in the latest write, of the given key if there is one. */
function ofWrite(state: Rewrite, defaultPlace: string): Rewrite {
  return ([key, value, place = defaultPlace], context) => {
    const write = context.writes.findLast((each) => key === undefined || each.key === key);
    return value === undefined && write === undefined ? [] : state([key ?? write?.key, value ?? write?.value, place], context);
  };
}

const PLACE = `(${ON} <any>| everywhere)?`;
const WRITE = `((the )?(write|entry|value) |${KEY}( ==? <text>)? )??((is|was|gets) )?`;

const VALUES: readonly Phrase[] = [
  [`${WRITE}((not|never) (committed|applied)|uncommitted|lost|overwritten|no commit)${PLACE}`, ofWrite(lacksValue, 'all'), 'negated'],
  [`${WRITE}(committed|applied)${PLACE}`, ofWrite(hasValue, 'leader'), 'applied'],
  [`${WRITE}replicated${PLACE}`, ofWrite(hasValue, 'all'), 'applied'],
  [`(committed|applied) ${KEY}( ==? <text>)?${PLACE}`, ofWrite(hasValue, 'leader'), 'applied'],
  [`(no|not)( committed)? ${KEY}( ==? <text>)?${PLACE}`, lacksValue, 'negated'],
  [`${KEY}( is)? not${PLACE}`, ([key, place], context) => lacksValue([key, undefined, place], context), 'negated'],
  [`${KEY}${IS_NOT}( =)? <text>${PLACE}`, lacksValue, 'negated'],
  [`${KEY} ==? <text> not${PLACE}`, lacksValue, 'negated'],
  [`${KEY} ==? <text> on (none|nobody|no nodes?)`, lacksValue, 'negated'],
  [`${KEY} ==? <text> on (an? |the )?majority`, 'value $1 = $2 on leader', 'leaderFirst'],
  [`${KEY}( ==?| is| equals| returns)? (?!on )<text>${PLACE}`, hasValue],
  [`${KEY} ==? <text> <any>`, hasValue],
  [`${KEY}${ON} <any> (==?|is|returns) <text>`, ([key, place, value], context) => hasValue([key, value, place], context)],
  [`<any> (has|have) ${KEY} ==? <text>`, ([place, key, value], context) => hasValue([key, value, place], context)],
];

/** Numbers the latest request that a description such as "write x = 2" fits. */
const isAnswered: Rewrite = ([description = ''], { requests }) => {
  const start = description
    .replace(/^(?:the )?(?:request|client|call)?/, '')
    .replace(/^write/, 'put')
    .replace(/^read/, 'get')
    .trim();
  const index = requests.findLastIndex((request) => start === '' || ` ${request} `.includes(` ${start} `));
  const answered = index < 0 ? 'answered' : `answered ${index + 1}`;
  const [, assignment, node] = /^put (.+) at (\S+)$/.exec(requests[index] ?? '') ?? [];
  if (assignment === undefined || description === '') return withNotes({ lines: [answered] }, 'answered');
  return either(reading('anyResponse', answered), reading('tookEffect', `value ${assignment} on ${node}`));
};

const WAS = '( (is|was|gets|has|stays|remains))?( still)?';
const ANSWERED = '(answered|acknowledged|acked|confirmed)';
const UNANSWERED = `((not|never) ${ANSWERED}|un${ANSWERED}|pending|waiting|blocked|hangs|no (answer|response|reply))`;

const RESPONSES: readonly Phrase[] = [
  ['(no|not|nothing) pending( requests?| calls?)?', 'pendingCalls == 0'],
  [`(.+?${WAS} )?${UNANSWERED}( \\d+)?`, 'pendingCalls > 0', 'pending'],
  [`<any>${WAS} (${ANSWERED}|succeeds|succeeded|successful|ok)`, isAnswered],
  [`${ANSWERED}( [=>]=? \\d+)?`, isAnswered],
  [
    '(the )?(read|get)( <text>)?( (at|on|from) <node>)? (returns|gives|is|==?) <text>',
    ([key, node, value], { requests }) => {
      const [, readKey, , readNode = 'leader'] = requests.findLast((request) => request.startsWith('get '))?.split(/\s+/) ?? [];
      return `value ${key ?? readKey ?? 'x'} = ${value} on ${node ?? readNode}`;
    },
    'read',
  ],
];

/** A write, a read or a vote that is "sent" is more likely a request or a decision than one of these messages. */
const inFlight: Rewrite = ([type, from = '0', to = '0'], { typed }) =>
  /\b(?:write|entry|vote)\b/i.test(typed) ? [] : `inflight(${from}, ${to}, "${type}") > 0`;

const MESSAGE = '(an? |the )?<type>( message)?';
const ROUTE = '(( from)? <node>)??( (to|->) <node>)?';

const MESSAGES: readonly Phrase[] = [
  [`${MESSAGE}${ROUTE}( is)? (sent|in flight)`, inFlight],
  [`${MESSAGE}( is)? (sent|in flight)${ROUTE}`, inFlight],
  [`(sent|message) ${MESSAGE}${ROUTE}`, inFlight],
];

const OTHERS: readonly Phrase[] = [
  ['(no|not) (violations?|data loss)|safety( holds)?|(the )?(cluster )?(is |still )?safe', 'safe'],
  [
    '(the )?(cluster |data |state )?(is |stays |remains )?consisten(t|cy)',
    () => either(reading('agreed', 'agreed'), reading('safe', 'safe')),
  ],
  ['not safe|unsafe|violated|a violation', 'violation'],
  [
    '(all |the )?((logs?|nodes) )?(are )?(agreed?|agreement|match(es)?|equal|identical|consistent|converged?|in sync|same logs?)( on all)?',
    'agreed',
  ],
];

export const CONDITION_PHRASES: readonly Phrase[] = [...OTHERS, ...RESPONSES, ...LEADERS, ...NODES, ...NUMBERS, ...MESSAGES, ...VALUES];
