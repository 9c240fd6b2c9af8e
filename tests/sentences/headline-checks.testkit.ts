/**
 * The checks of playback's headlines. Each row has a pattern, and a test that receives the evidence and the pattern's groups.
 * They read only the frames, and share no analysis with the narration.
 */
import { decodeRequest } from '#node';
import { entriesOf, lastIndexOf } from '#sim';
import { numbersIn } from './patterns.testkit.ts';
import { isShapeTrue, SHAPE } from './shape-checks.testkit.ts';

const NODE = String.raw`node (\d+)`;
const NODES = String.raw`(nodes? [\d, and]*\d|\d+ nodes)`;
const ENTRIES = String.raw`(\S+=\S+(?: and (?:\S+=\S+|a no-op|another entry|\d+ other entries))?|the no-op of term \d+|entry \d+|entries \d+ to \d+)`;
const REQUEST = String.raw`the (?:write|read of) (\S+)`;

const leads = (node) => node.health === 'up' && node.state === 'StateLeader';
const nameOf = (op) => (op.type === 'get' ? op.key : `${op.key}=${op.value}`);

const isNoOp = ({ type, data }) => type === 'EntryNormal' && !data?.length;

function writeOf({ type, data }) {
  const op = type === 'EntryNormal' && data ? decodeRequest(data)?.op : undefined;
  return op && nameOf(op);
}

/** Returns the index of the last write or no-op that the words name, or else their last index. */
function indexOf(node, entries, after = 0) {
  const log = entriesOf(node.log);
  const number = numbersIn(entries).at(-1);
  const writes = entries.match(/\S+=\S+/g);
  if (writes) return Math.max(...writes.map((write) => log.findLast((entry) => writeOf(entry) === write)?.index)) || undefined;
  return /no-op/.test(entries) ? log.find((entry) => isNoOp(entry) && entry.term === number && entry.index > after)?.index : number;
}

/** The facts around the frame of a headline. */
export function evidenceAt(frames, number) {
  const [previous, frame] = [frames[number - 1], frames[number]];
  const node = (id) => frame.nodes[id - 1];
  return {
    past: frames.slice(0, number + 1),
    frame,
    previous,
    node,
    before: (id) => previous.nodes[id - 1],
    command: frame.event.command ?? {},
    message: frame.event.flight?.message ?? {},
    hasFact: (type) => frame.facts.some((fact) => fact.type === type),
    sends: (type, to) =>
      frame.flights.find(({ sentIn, message }) => sentIn === number && message.type === type && message.to === +to)?.message,
    isCut: (from, to) => frame.links.some((link) => link.from === +from && link.to === +to && link.cut),
    hasCall: (name, status) => frame.calls.some((call) => nameOf(call.op) === name && call.status === status),
    each: (nodes, holds) =>
      /^\d/.test(nodes) ? frame.nodes.filter(holds).length >= numbersIn(nodes)[0] : numbersIn(nodes).map(node).every(holds),
  };
}

const hasCampaigned = ({ past }, id, term) =>
  past.some(({ nodes }) => nodes[id - 1].state === 'StateCandidate' && nodes[id - 1].term > term);
const hasCampaignedUnder = ({ past }, id, leader) =>
  past
    .filter(({ nodes }) => leads(nodes[leader.id - 1]) && nodes[leader.id - 1].term === leader.term)
    .some(({ facts }) => facts.some(({ type, node }) => type === 'BecameCandidate' && node === id));
const stepsDown = (at, id) => leads(at.before(id)) && !leads(at.node(id));

const ELECTIONS = [
  [
    `${NODES} becomes? (?:a candidate|candidates)`,
    (at, nodes) => at.each(nodes, ({ id }) => hasCampaigned(at, id, at.node(at.frame.event.node).term - 1)),
  ],
  [
    `${NODE} starts a pre-vote for term (\\d+)`,
    (at, id, term) => at.node(id).state === 'StatePreCandidate' && at.node(id).term + 1 === +term,
  ],
  [
    `${NODE} votes for ${NODE} in term (\\d+)`,
    (at, id, to, term) => at.frame.event.node === +id && at.sends('MsgVoteResp', to)?.term === +term,
  ],
  [
    `${NODE} rejects ${NODE}’s (pre-)?vote request`,
    (at, _id, from, pre) => at.hasFact('VoteRejected') && at.message.from === +from && at.message.type === (pre ? 'MsgPreVote' : 'MsgVote'),
  ],
  [
    `${NODE} ignores ${NODE}’s (pre-)?vote request`,
    (at, _id, from, pre) => at.hasFact('VoteIgnored') && at.message.from === +from && at.message.type === (pre ? 'MsgPreVote' : 'MsgVote'),
  ],
  [`${NODE} wins and leads term (\\d+)`, (at, id, term) => !leads(at.before(id)) && leads(at.node(id)) && at.node(id).term === +term],
  ['split vote: no candidate wins term (\\d+)', (at, term) => !at.frame.nodes.some((node) => leads(node) && node.term === +term)],
  [`${NODE} sees term (\\d+) and steps down`, (at, id, term) => stepsDown(at, id) && at.message.term === +term],
  [`${NODE} loses its quorum and steps down`, (at, id) => stepsDown(at, id) && at.hasFact('QuorumLost')],
  [
    `no node won term (\\d+)\\. ${NODES} starts? term (\\d+)`,
    (at, failed, nodes, term) =>
      at.past.every((frame) => !frame.nodes.some((node) => leads(node) && node.term === +failed)) &&
      at.each(nodes, ({ id }) => hasCampaigned(at, id, term - 1)),
  ],
  [
    `two leaders: ${NODE} wins and has the higher term`,
    (at, id) => {
      const [higher, lower, third] = at.frame.nodes.filter(leads).sort((a, b) => b.term - a.term);
      return !leads(at.before(id)) && higher.id === +id && lower.term < higher.term && third === undefined;
    },
  ],
  [`${NODE} is no longer a voter, and steps down`, (at, id) => stepsDown(at, id) && !at.node(id).conf.voters.includes(+id)],
  [`${NODE} steps down`, stepsDown],
  [
    `${NODES} keeps? campaigning, but ${NODE} still leads`,
    (at, nodes, leader) =>
      leads(at.node(leader)) &&
      at.each(nodes, ({ id }) => hasCampaigned(at, id, at.node(leader).term) || hasCampaignedUnder(at, id, at.node(leader))),
  ],
  [
    'elections have failed repeatedly',
    ({ frame: { nodes } }) =>
      !nodes
        .filter(leads)
        .some(({ conf, term }) =>
          [conf.voters, conf.votersOutgoing].every(
            (voters) =>
              voters.length === 0 ||
              2 * voters.filter((id) => nodes[id - 1].health === 'up' && nodes[id - 1].term === term).length > voters.length,
          ),
        ),
  ],
];

const REQUESTS = [
  [`a client sends (\\S+) to ${NODE}`, ({ command }, write, id) => command.node === +id && nameOf(command.op) === write],
  [`a client asks ${NODE} to read (\\S+)`, (at, id, key) => at.command.node === +id && at.hasCall(key, 'pending')],
  [
    'clients send several writes at once',
    ({ past, frame }) => past.filter(({ event, time }) => event.command?.type === 'request' && time === frame.time).length >= 2,
  ],
  ['clients keep writing', ({ past }) => past.filter(({ event }) => event.command?.type === 'request').length >= 3],
  [
    `${NODE} serves the read: (.*)`,
    (at, id, value) =>
      at.hasFact('ReadServed') &&
      at.frame.calls.some(({ node, op, result }) => node === +id && op.type === 'get' && result?.value === (value.split('=')[1] ?? null)),
  ],
  [
    `${NODE} can serve the read once entry (\\d+) is applied`,
    ({ message }, _id, index) => message.type === 'MsgReadIndexResp' && message.index === +index,
  ],
  [`${NODE} has not answered ${REQUEST}`, (at, _id, name) => at.hasCall(name, 'pending')],
  [
    `the client gives up on ${REQUEST}`,
    ({ frame: { event, calls } }, name) =>
      event.type === 'call-timeout' && nameOf(calls.find(({ call }) => call === event.call).op) === name,
  ],
  [
    `${NODE} refuses (?:${REQUEST}|a request|the membership change)`,
    (at, id) =>
      at.hasFact('ConfChangeIgnored') ||
      (lastIndexOf(at.node(id).log) === lastIndexOf(at.before(id).log) && !at.sends('MsgProp', at.node(id).lead)),
  ],
  [`${NODE} refuses the leadership transfer`, (at, id) => [0, at.before(id).leadTransferee].includes(at.node(id).leadTransferee)],
  [`${NODE} cannot handle .*`, (at, id) => at.command.node === +id && at.node(id).health !== 'up'],
  [`${NODE} is asked to transfer leadership to ${NODE}`, ({ command }, id, to) => command.node === +id && command.to === +to],
  [
    `${NODE} aborts the leadership transfer`,
    (at, id) => leads(at.node(id)) && at.before(id).leadTransferee > 0 && at.node(id).leadTransferee === 0,
  ],
  [`${NODE} sends TimeoutNow to ${NODE}`, (at, id, to) => at.sends('MsgTimeoutNow', to)?.from === +id],
  [`${NODE} is asked to change several members`, ({ command }) => command.changes.length > 1],
  [`${NODE} is asked to leave joint consensus`, ({ command }) => command.changes.length === 0],
];

const ownConf = (at) => at.node(at.frame.event.node).conf;

/** True if the leader has just committed the named entries. Only unnamed ones may follow them. */
function commits(at, entries, id = at.frame.event.node) {
  const [before, after] = [at.before(id), at.node(id)];
  const index = indexOf(after, entries, before.commit);
  const others = / and (\d+|a|another) /.exec(entries)?.[1];
  const isWhole = others === undefined ? index === after.commit : after.commit - before.commit === 1 + (Number(others) || 1);
  return leads(after) && index > before.commit && index <= after.commit && isWhole;
}

const LOGS = [
  [`${NODE} (?:appends|has persisted) ${ENTRIES}`, (at, id, entries) => indexOf(at.node(id), entries) <= at.node(id).durable.last.index],
  [`${ENTRIES} (?:is|are) committed`, commits],
  [`${NODE}’s ${ENTRIES} (?:is|are) committed`, (at, id, entries) => commits(at, entries, id)],
  [
    '(\\S+) is committed along with the no-op',
    (at, write) => commits(at, `${write} and a no-op`) && commits(at, `the no-op of term ${at.node(at.frame.event.node).term}`),
  ],
  [
    `(\\S+) is sent again, and ${NODE} appends it`,
    (at, write, id) => {
      const carriesWrite = ({ message }) => message.to === +id && message.entries.some((entry) => writeOf(entry) === write);
      const attempts = new Set(at.past.flatMap(({ flights }) => flights.filter(carriesWrite).map(({ sentIn }) => sentIn)));
      return attempts.size > 1 && indexOf(at.node(id), write) <= at.node(id).durable.last.index;
    },
  ],
  [`${NODE} rejects AppendEntries from ${NODE}`, (at, _id, from) => at.hasFact('AppendRejected') && at.message.from === +from],
  [
    `${NODE} rejects AppendEntries: no entry (\\d+)`,
    (at, _id, index) => at.frame.facts.some((fact) => fact.type === 'AppendRejected' && fact.index === +index && fact.ownTerm === 0),
  ],
  [
    `${NODE} rejects AppendEntries: entry (\\d+) differs`,
    (at, _id, index) => at.frame.facts.some((fact) => fact.type === 'AppendRejected' && fact.index === +index && fact.ownTerm > 0),
  ],
  [
    `${NODE} overwrites its entries (\\d+) to \\d+`,
    (at, id, first) =>
      at.past.some(
        ({ event, facts }) => event.node === +id && facts.some(({ type, index }) => type === 'ConflictFound' && index === +first),
      ),
  ],
  [
    `${NODES} overwrites? (?:a conflicting entry|conflicting entries .*)`,
    (at, nodes) =>
      at.each(nodes, ({ id }) =>
        at.past.some(({ event, facts }) => event.node === id && facts.some(({ type }) => type === 'ConflictFound')),
      ),
  ],
  ['(\\S+) (?:is|and \\d+ more writes? are) discarded', (at, write) => at.frame.nodes.every((node) => indexOf(node, write) === undefined)],
  ['joint consensus: both configurations need a majority', (at) => ownConf(at).votersOutgoing.length > 0],
  [
    '(?:the voters are now|voters:) (.*?)(?:, learners: (.*))?',
    (at, voters, learners = '') =>
      `${numbersIn(voters)} ${numbersIn(learners)} ` === `${ownConf(at).voters} ${ownConf(at).learners} ${ownConf(at).votersOutgoing}`,
  ],
];

const FAULTS = [
  [`${NODES} crash(?:es)?`, (at, nodes) => at.each(nodes, ({ health }) => health === 'down')],
  [`the leader, ${NODE}, crashes`, (at, id) => leads(at.before(id)) && at.node(id).health === 'down'],
  [
    `${NODES} restarts? from (?:its disk|their disks)`,
    (at, nodes) => at.each(nodes, ({ health, incarnation }) => health === 'up' && incarnation > 1),
  ],
  ['link (\\d+) ([→⇄]) (\\d+) is cut', (at, from, arrow, to) => at.isCut(from, to) && (arrow === '→' || at.isCut(to, from))],
  [
    'link (\\d+) → (\\d+): latency (\\d+) ms',
    ({ command }, from, to, millis) => command.from === +from && command.to === +to && command.latency === 1_000 * millis,
  ],
  ['link \\d+ → \\d+: no change', ({ frame, previous }) => JSON.stringify(frame.links) === JSON.stringify(previous.links)],
  [
    'network partition: (.*)',
    (at, text) => {
      const sides = text.match(/\{.*?\}/g).map(numbersIn);
      return sides.every((side) => sides.flat().every((to) => side.includes(to) || side.every((from) => at.isCut(from, to))));
    },
  ],
  [SHAPE, isShapeTrue],
  [
    'more links are cut: (.*)',
    (at, links) =>
      links
        .split(', ')
        .map(numbersIn)
        .every(([from, to]) => at.isCut(from, to) && !at.previous.links.some((link) => link.from === from && link.to === to && link.cut)),
  ],
  ['some links are restored', (at) => at.previous.links.some(({ from, to, cut }) => cut && !at.isCut(from, to))],
  ['the network heals', ({ frame }) => frame.links.every(({ cut }) => !cut)],
];

const CHECKS = [...ELECTIONS, ...REQUESTS, ...LOGS, ...FAULTS].map(([pattern, holds]) => ({
  pattern: new RegExp(`^${pattern}$`, 'i'),
  holds,
}));

/** Returns undefined for a true headline. A headline that no check recognises is a problem too. */
export function problemOfHeadline(evidence, headline) {
  const check = CHECKS.find(({ pattern }) => pattern.test(headline));
  if (check === undefined) return `No check: ${headline}`;
  return check.holds(evidence, ...check.pattern.exec(headline).slice(1)) ? undefined : `Untrue: ${headline}`;
}
