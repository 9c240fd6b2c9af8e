/** Connections between members fail because a certificate is not accepted, or because one side does not use TLS. */
import { type FactOf, untilOf } from '../facts.ts';
import { groupsBy } from '../lists.ts';
import { hostOf } from '../read/values.ts';
import { type ObservedRun, type Written, written } from '../run.ts';
import { MINUTE } from '../time.ts';
import { commonEnd, type Diagnosis, linesOf, listed, writersOf } from './finding.ts';

/** Members retry several times a second, so fewer rejections from a member's host may be a client's. */
const FEW = 20;

/** Before 3.5.15, a rejection does not name its endpoint. A cluster that has only ever had one member has no peers to reject. */
function isOfClient(run: ObservedRun, { fact }: Written<'tls-refused'>): boolean {
  const isAlone = run.voters[0]?.fact !== undefined && run.members.all.length === 1;
  return fact.isClient === true || (isAlone && fact.isPeer !== true);
}

export const clientTlsRefused: Diagnosis = (run) => {
  const all = written(run, 'tls-refused').filter((each) => isOfClient(run, each));
  const facts = all.map(({ fact }) => fact);
  const [first] = facts;
  if (first === undefined) return undefined;
  const { count, until } = linesOf(facts);
  const clearest = facts.find(({ problem = 'other' }) => problem !== 'rejected' && problem !== 'other') ?? first;
  return {
    from: first.at,
    to: until,
    members: writersOf(all),
    count,
    problem: clearest.problem,
    isHarmless: true,
    proof: [clearest, ...facts],
  };
};

export const tlsRefused: Diagnosis = (run) => {
  const hosts = new Set(run.members.all.flatMap(({ address }) => (address === undefined ? [] : [hostOf(address)])));
  // A rejection names the sender's IP address, which cannot be compared with a host name.
  const knowsHosts = hosts.size >= run.members.all.length && [...hosts].every((host) => /^[\d.]{7,15}$|^\[/.test(host));
  const dials = written(run, 'link-failed').filter(({ fact }) => fact.why === 'tls');
  const rejections = written(run, 'tls-refused')
    .filter((each) => !isOfClient(run, each))
    .filter(({ fact }) => fact.isPeer === true || !knowsHosts || hosts.has(fact.host));
  const isAmongPeers = ({ fact }: (typeof rejections)[number]) =>
    fact.isPeer === true || (hosts.has(fact.host) && !/^127\./.test(fact.host));
  const ofPeers = rejections.filter(isAmongPeers);
  const isShown = dials.length > 0 || linesOf(ofPeers.map(({ fact }) => fact)).count > FEW;
  const all = [...dials, ...(isShown ? ofPeers : rejections)].sort((a, b) => a.fact.at - b.fact.at);
  const [first] = all;
  if (first === undefined) return undefined;
  const facts = all.map(({ fact }): FactOf<'link-failed' | 'tls-refused'> => fact);
  const { count, until } = linesOf(facts);
  // The side that checks a certificate logs what is wrong with it; the other side only that it was rejected.
  const clearest = facts.find(({ problem = 'other' }) => problem !== 'rejected' && problem !== 'other') ?? first.fact;
  const writers = listed(...groupsBy(all, ({ member }) => member).keys());
  const peers = listed(...new Set(dials.map(({ fact }) => run.members.of(fact.peer))));
  const common = commonEnd(run, dials);
  const members = common === undefined ? writers : [common];
  return {
    from: first.fact.at,
    to: until,
    members,
    others: run.members.all.filter((each) => [...writers, ...peers].includes(each) && !members.includes(each)),
    count,
    problem: clearest.problem,
    isLikely: !isShown,
    isHarmless: !isShown || !coincidesWithElections(run, facts),
    proof: [clearest, ...facts],
  };
};

/** TLS errors on another day do not explain an election. Without any election, they are the incident. */
function coincidesWithElections(run: ObservedRun, facts: readonly FactOf<'link-failed' | 'tls-refused'>[]): boolean {
  const campaigns = written(run, 'campaign');
  const [first, last] = [facts[0], facts.at(-1)];
  if (campaigns.length === 0 || first === undefined || last === undefined) return true;
  return campaigns.some(({ fact }) => fact.at > first.at - MINUTE && fact.at < untilOf(last) + MINUTE);
}
