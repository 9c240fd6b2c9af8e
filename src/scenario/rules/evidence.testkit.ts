import { decodeRequest } from '#node';
import { entriesOf } from '#sim';

/** Reads one run of a pair. A write is named by its value. */
export function evidenceOf({ frames }) {
  const last = frames.at(-1);
  const facts = frames.flatMap((frame) => frame.facts);
  const logOf = ({ log }) => entriesOf(log).map(({ data }) => (data?.length ? decodeRequest(data)?.op?.value : 'no-op'));
  const callOf = (value) => last.calls.find(({ op }) => (op.value ?? 'read') === value);
  return {
    last,
    node: (id) => last.nodes[id - 1],
    x: (id) => last.nodes[id - 1].pairs.get('x'),
    log: (id) => logOf(last.nodes[id - 1]).join(),
    has: (id, value) => logOf(last.nodes[id - 1]).includes(value),
    lost: (id, value) => !logOf(last.nodes[id - 1]).includes(value) && frames.some(({ nodes }) => logOf(nodes[id - 1]).includes(value)),
    everHad: (id, value) => frames.some(({ nodes }) => logOf(nodes[id - 1]).includes(value)),
    caughtUpAsLearner: (id) => frames.some(({ nodes }) => nodes[0].conf.learners.includes(id) && nodes[id - 1].commit === nodes[0].commit),
    /** As `node@term`. */
    leaders: last.nodes
      .flatMap(({ id, health, state, term }) => (health === 'up' && state === 'StateLeader' ? `${id}@${term}` : []))
      .join(),
    wins: facts.filter(({ type }) => type === 'BecameLeader').length,
    term: Math.max(...last.nodes.map(({ term }) => term)),
    denied: (id, candidate, reason) =>
      facts.some((fact) => fact.type === 'VoteRejected' && fact.node === id && fact.candidate === candidate && fact.reason === reason),
    votes: (id) => facts.flatMap((fact) => (fact.type === 'VoteCast' && fact.node === id ? fact.candidate : [])).join(),
    voters: (id) => last.nodes.flatMap((node) => (node.vote === id ? node.id : [])).join(),
    reports: (type) => facts.some((fact) => fact.type === type),
    acknowledged: (value) => callOf(value).result?.ok === true,
    refused: (value) => callOf(value).result?.ok === false,
    waits: (value) => callOf(value).status === 'pending',
    read: () => callOf('read').result?.value,
    violates: (property) => last.violations.some((violation) => violation.property === property),
    inFlightTo: (id) => last.flights.filter(({ message }) => message.to === id && message.type === 'MsgApp').length,
  };
}
