/**
 * Finds the event of a violation in the frames, for the claim about it and for the headline of its step. A check of a headline finds its event
 * in the frames up to the step at which the sentence is shown. The patterns are written out in the past tense, so a sentence that
 * claims anything about the present has no check, and fails.
 */
import { entriesOf } from '#sim';
import { EN } from '#view/text';
import { entryName } from '../../src/view/log/cell-text.ts';
import { halvesOf, isMajority } from './checks/shared.testkit.ts';
import { entryOn, hasCommitted, isSame, lastEntryOf, leads } from './evidence.testkit.ts';
import { NODE, NUMBER } from './patterns.testkit.ts';

const membersOf = ({ voters, votersOutgoing, learners, learnersNext }) => JSON.stringify([voters, votersOutgoing, learners, learnersNext]);
const valuesOf = ({ pairs }) => JSON.stringify([...pairs].sort());
const isChange = ({ type }) => type !== 'EntryNormal';
const sentIn = ({ flights, number }) => flights.filter(({ sentIn: step }) => step === number).map(({ message }) => message);
/** A read has no result if its client has stopped waiting. */
const readsIn = (run, { facts }) =>
  facts.filter(({ type }) => type === 'ReadServed').map(({ call, index }) => ({ ...run.calls.get(call), servedAt: index }));
/** Every state that any node has had in these frames. */
const statesIn = (frames) => [...new Set(frames.flatMap(({ nodes }) => nodes))];
const statesOf = (frames, id) => statesIn(frames).filter((node) => node.id === id);
const votesOf = (frames, id, term) => new Set(statesOf(frames, id).flatMap((node) => (node.term === term && node.vote) || []));
const differUpTo = (node, other, last) =>
  entriesOf(node.log).some((entry) => entry.index <= last && entryOn(other, entry.index) && !isSame(entryOn(other, entry.index), entry));
const wasRemoved = ({ before, after, index }) => !hasCommitted(after, entryOn(before, index));
const configurationsIn = (frames) => frames.flatMap(({ facts }) => facts.filter(({ type }) => type === 'ConfApplied'));

/** A follower with unacknowledged entries replied to a heartbeat, and got no entries up to the next heartbeat. */
function hasIgnoredReply({ run, after, frame }) {
  return run.frames.slice(0, frame.number).some(({ event, nodes, number }) => {
    if (event.type !== 'deliver' || event.node !== after.id || event.flight.message.type !== 'MsgHeartbeatResp') return false;
    const follower = event.flight.message.from;
    const leader = nodes[after.id - 1];
    const isBehind = leader.progress.some(({ id, match }) => id === follower && match < lastEntryOf(leader).index);
    const sent = run.frames.slice(number, frame.number + 1).flatMap(sentIn);
    const types = sent.filter(({ from, to }) => from === after.id && to === follower).map(({ type }) => type);
    return isBehind && types.includes('MsgHeartbeat') && !types.includes('MsgApp');
  });
}

function hasUnsavedState({ after, frame }) {
  const { term, vote } = after.durable;
  const isUnsaved = (message) => message.term > term || (message.type === 'MsgVoteResp' && !message.reject && message.to !== vote);
  return sentIn(frame).some(isUnsaved);
}

function lacksDurableMajority({ after, frame, index }) {
  const entry = entryOn(after, index) ?? after.log.snapshot;
  const hasSaved = (node) => node !== undefined && node.durable.last.index >= index && hasCommitted(node, entry);
  return after.commit >= index && !isMajority(after.conf, (id) => hasSaved(frame.nodes[id - 1]));
}

function hasDisjointMajorities({ before, after }) {
  const ids = [...new Set([before, after].flatMap(({ conf }) => halvesOf(conf).flat()))];
  const subsets = ids.reduce((all, id) => all.flatMap((subset) => [subset, [...subset, id]]), [[]]);
  return subsets.some(
    (subset) => isMajority(before.conf, (id) => subset.includes(id)) && isMajority(after.conf, (id) => !subset.includes(id)),
  );
}

function hasWrongProgress({ before, after, frame }) {
  return after.progress.some(({ id, match, next }) => {
    const follower = frame.nodes[id - 1];
    const wentBack = before.progress.some((earlier) => earlier.id === id && earlier.match > match);
    return wentBack || next <= match || follower.durable.last.index < match || differUpTo(after, follower, match);
  });
}

function hearsNoMajority({ run, after, frame, past }) {
  const timeout = (run.setup.electionTick * run.setup.tick * after.faults.tickPerMille) / 1_000;
  const received = past.filter(({ time, event }) => time > frame.time - timeout && event.type === 'deliver' && event.node === after.id);
  return leads(after) && !isMajority(after.conf, (id) => id === after.id || received.some(({ event }) => event.flight.message.from === id));
}

function repeatsTimeout({ after, past }) {
  const byTerm = new Map(statesOf(past, after.id).map(({ term, electionTimeout }) => [term, electionTimeout]));
  return byTerm.size > 4 && new Set([...byTerm.values()].slice(-4)).size === 1;
}

function hasInconsistentIndexes({ before, after, frame }) {
  const { commit, applied, log } = after;
  const isSnapshotAhead = frame.facts.some(({ type, snapshot }) => type === 'SnapshotTaken' && snapshot.index > applied);
  return isSnapshotAhead || commit < Math.max(log.snapshot.index, applied, before.commit) || commit > lastEntryOf(after).index;
}

function hasLostData({ before: { durable }, after }) {
  const hasLostVote = after.term < durable.term || after.vote !== durable.vote;
  const { index, term } = durable.last;
  return after.failure?.code === 'log-damaged' || hasLostVote || (index > after.log.snapshot.index && entryOn(after, index)?.term !== term);
}

function executesAgain({ run, frame, index }) {
  const { call } = frame.facts.find((fact) => fact.type === 'Applied' && fact.index === index);
  return run.factsOf('Applied').some(({ fact, step }) => step <= frame.number && fact.call === call && fact.index !== index);
}

/** The monitor's record is the only evidence for these: either no broken rule causes them, or they need regions, which have no outcomes. */
const isRecorded = () => true;

/**
 * Each property's sentence, and its test. A test receives the sentence's `index` and `term`, the `frame` of the violation,
 * the `past` frames up to it, and the named node `before` and `after` it.
 */
const EVENTS = {
  'leader-append-only': ['NODE removed entry INDEX from its own log while it led', (event) => leads(event.after) && wasRemoved(event)],
  'log-matching': [
    'NODE’s log differed from another log with the same entry INDEX',
    ({ after, past, index }) =>
      statesIn(past).some((other) => entryOn(other, index)?.term === entryOn(after, index).term && differUpTo(after, other, index)),
  ],
  'leader-completeness': [
    'NODE won without the committed entry INDEX',
    ({ run, after, index }) => leads(after) && run.commits.some(({ entry }) => entry.index === index && !hasCommitted(after, entry)),
  ],
  'state-machine-safety': [
    'up to entry INDEX, NODE applied other commands than were applied before',
    ({ after, past, index }) =>
      after.applied >= index && statesIn(past).some((other) => other.applied >= index && differUpTo(after, other, index)),
  ],
  'election-safety': [
    'NODE was one of two leaders in term TERM',
    ({ run, after, term }) => run.hasWon(after.id, term) && run.leaders.some((other) => other.term === term && other.node !== after.id),
  ],
  'term-monotone': [
    'NODE went back to term TERM',
    ({ after, past, term }) => after.term === term && statesOf(past, after.id).some((earlier) => earlier.term > term),
  ],
  'one-vote': ['NODE voted twice in term TERM', ({ after, past, term }) => votesOf(past, after.id, term).size > 1],
  'write-ahead': ['NODE sent a term or a vote before saving it', hasUnsavedState],
  'durable-quorum': ['NODE committed entry INDEX while no majority had it on disk', lacksDurableMajority],
  'committed-kept': [
    'NODE overwrote the committed entry INDEX',
    (event) => wasRemoved(event) && event.run.commits.some(({ entry }) => isSame(entryOn(event.before, event.index), entry)),
  ],
  'apply-order': ['NODE applied entry INDEX out of order', ({ before, after, index }) => index <= before.applied || index > after.commit],
  'elected-by-quorum': [
    'NODE won term TERM without a majority',
    ({ after, past, term }) => leads(after) && !isMajority(after.conf, (id) => votesOf(past, id, term).has(after.id)),
  ],
  'pre-vote-binds-nobody': [
    'a pre-vote moved NODE to term TERM',
    ({ before, after, frame, term }) => frame.event.flight.message.type === 'MsgPreVote' && before.term < term && after.term === term,
  ],
  'timeouts-vary': ['NODE used the same election timeout many times in a row', repeatsTimeout],
  'same-members': [
    'at entry INDEX, NODE disagreed with another node about the members',
    ({ after, past, index }) => {
      const applied = configurationsIn(past).filter((fact) => fact.index <= index);
      const latest = Math.max(...applied.map((fact) => fact.index));
      return applied.some((fact) => fact.index === latest && membersOf(fact.conf) !== membersOf(after.conf));
    },
  ],
  'quorums-meet': ['after entry INDEX on NODE, an old and a new majority could decide separately', hasDisjointMajorities],
  'one-change-at-a-time': [
    'NODE proposed entry INDEX during another membership change',
    ({ after, index }) =>
      isChange(entryOn(after, index)) &&
      entriesOf(after.log).some((entry) => isChange(entry) && entry.index > after.applied && entry.index < index),
  ],
  'true-progress': ['NODE recorded the wrong progress for a follower', hasWrongProgress],
  'commit-proved': [
    'NODE committed entry INDEX without checking it against the leader’s log',
    ({ after, frame, index }) => {
      const { message } = frame.event.flight;
      return after.commit >= index && message.index + message.entries.length < index;
    },
  ],
  'quorum-heard': ['NODE kept leading without hearing from a majority', hearsNoMajority],
  'transfer-is-quiet': [
    'NODE accepted a write during a transfer',
    ({ before, after }) => before.leadTransferee !== 0 && lastEntryOf(after).index > lastEntryOf(before).index,
  ],
  'joint-is-left': [
    'NODE did not leave joint consensus when it should have',
    ({ after }) =>
      leads(after) && after.conf.autoLeave && !entriesOf(after.log).some((entry) => isChange(entry) && entry.index > after.applied),
  ],
  'answers-are-heeded': ['NODE did not resend unacknowledged entries after a follower’s reply', hasIgnoredReply],
  'indexes-ordered': ['NODE’s snapshot, commit index and log became inconsistent', hasInconsistentIndexes],
  recovered: ['NODE lost stored data in a restart', hasLostData],
  'no-panic': ['NODE stopped in a state that Raft rules out', ({ after }) => after.health === 'stopped'],
  'fresh-reads': [
    'NODE served a read at the outdated index INDEX',
    ({ run, frame, index }) =>
      readsIn(run, frame).some(
        ({ servedAt, askedAt }) =>
          servedAt === index && [...run.calls.values()].some((other) => other.result?.index > index && other.endedAt <= askedAt),
      ),
  ],
  'exactly-once': ['NODE executed a write a second time, as entry INDEX', executesAgain],
  'same-table': [
    'after entry INDEX, NODE held other values than a node had held there before',
    ({ after, past, index }) =>
      after.applied === index &&
      statesIn(past).some((other) => other.health === 'up' && other.applied === index && valuesOf(other) !== valuesOf(after)),
  ],
  'well-formed': ['NODE sent a malformed message', isRecorded],
  'one-owner': ['on NODE, a key did not belong to exactly one region', isRecorded],
  'epochs-ordered': ['an epoch on NODE did not identify its region’s keys and members', isRecorded],
  'removed-is-gone': ['a removed replica took part in its region again, at NODE', isRecorded],
  'campaigns-after-split': ['NODE did not campaign right after a split', isRecorded],
  'sleeps-complete': ['NODE hibernated while a replica lacked entries', isRecorded],
  'careful-placement': ['the placement driver exceeded a limit or endangered a majority', isRecorded],
};

function eventAt(run, step, id, index, term) {
  const past = run.frames.slice(0, step + 1);
  return { run, index, term, past, frame: past[step], before: run.node(id, step - 1), after: run.node(id, step) };
}

export function hasHappened(run, { property, frame, nodes, index, term }) {
  const event = eventAt(run, frame, nodes[0], index, term);
  return property === 'write-ahead' && index > 0 ? event.after.durable.last.index < index : EVENTS[property][1](event);
}

/** The monitor's record only says in which frame to look. */
function eventCheck(property, [sentence, happened]) {
  const fields = sentence.match(/NODE|INDEX|TERM/g) ?? [];
  const passes = (run, ...numbers) => {
    const { NODE: id, INDEX: index, TERM: term } = Object.fromEntries(fields.map((field, at) => [field, +numbers[at]]));
    const recorded = run.last.violations.filter((each) => each.property === property && (id === undefined || each.nodes[0] === id));
    return recorded.some(({ frame }) => happened(eventAt(run, frame, id, index, term)));
  };
  return [sentence.replace('NODE', NODE).replace(/INDEX|TERM/g, NUMBER), passes];
}

const violationsOf = ({ last }, property, id) => last.violations.filter((each) => each.property === property && each.nodes[0] === +id);
const commandOn = (run, id, { frame }, index) => entryName(EN, entryOn(run.node(id, frame), +index));

const HEADLINES = [
  ...Object.entries(EVENTS).map(([property, row]) => eventCheck(property, row)),
  eventCheck('fresh-reads', [
    'a read returned a stale value at NODE',
    ({ run, frame }) => readsIn(run, frame).some((call) => call.result?.ok && run.isStale(call)),
  ]),
  eventCheck('elected-by-quorum', [
    'NODE won term TERM although it was not a voter',
    ({ after, term }) => leads(after) && after.term === term && !halvesOf(after.conf).flat().includes(after.id),
  ]),
  [
    `two leaders in term ${NUMBER}: ${NODE} and ${NODE}`,
    (run, term, first, second) => first !== second && run.hasWon(+first, +term) && run.hasWon(+second, +term),
  ],
  [
    String.raw`${NODE} won without the committed (\S*=.*)`,
    (run, id, write) =>
      violationsOf(run, 'leader-completeness', id).some((each) =>
        run.frames[each.frame].nodes.some(
          (node) =>
            node.commit >= each.index &&
            entryOn(node, each.index) &&
            commandOn(run, node.id, each, each.index) === write &&
            !hasCommitted(run.node(id, each.frame), entryOn(node, each.index)),
        ),
      ),
  ],
  [
    `${NODE} applied (.*) as entry ${NUMBER}, but ${NODE} applied (.*)`,
    (run, id, own, index, other, theirs) =>
      violationsOf(run, 'state-machine-safety', id).some(
        (each) =>
          [id, other].every((node) => run.node(node, each.frame).applied >= +index) &&
          commandOn(run, id, each, index) === own &&
          commandOn(run, other, each, index) === theirs,
      ),
  ],
  [
    `${NODE} acknowledged entry ${NUMBER} before saving it`,
    (run, id, index) => violationsOf(run, 'write-ahead', id).some(({ frame }) => run.node(id, frame).durable.last.index < +index),
  ],
].map(([pattern, passes]) => ({ pattern: new RegExp(`^${pattern}$`, 'i'), passes }));

export const hasCheck = (clause) => HEADLINES.some(({ pattern }) => pattern.test(clause));

export function isHeadlineTrue(run, headline) {
  const clause = headline.replace(/\.$/, '');
  return HEADLINES.some(({ pattern, passes }) => pattern.test(clause) && passes(run, ...pattern.exec(clause).slice(1)));
}
