/** Mutates a separate statement of Figure 2. Random runs show which mutants can differ in each role, and its rounds must catch those. */
import { parseAst } from 'vite';
import { expect, test } from 'vitest';
import { Random } from '#raft';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { decisionAt } from '../decision/decision.ts';
import { Director, ROUND_CLUSTER } from '../decision/director.ts';
import { ROUND_ROLES } from '../decision/drills.ts';
import { followFigure2 } from '../decision/figure-2.testkit.ts';
import { wrongParts } from '../decision/judge.ts';
import { questionsOf, runLesson } from './own-lesson.ts';
import { drillSource } from './round.ts';

const SOURCE = followFigure2.toString();
const codeOf = ({ start, end }) => SOURCE.slice(start, end);
const NEIGHBOURS = { '<': '<=', '>': '>=', '>=': '>', '===': '!==', '!==': '===' };

/** Returns the wrong versions of one expression or assignment. */
function mutationsOf(node) {
  const { type, operator, left, right } = node;
  const code = codeOf(node);
  if (type === 'ExpressionStatement') return [';'];
  if (type === 'Property' && !node.shorthand) return ['...{}'];
  if (type === 'BinaryExpression' && operator in NEIGHBOURS)
    return ['true', 'false', `(${codeOf(left)}) ${NEIGHBOURS[operator]} (${codeOf(right)})`];
  if (type === 'BinaryExpression' || operator === '||') return [codeOf(left), codeOf(right)];
  if (type === 'CallExpression' && code.startsWith('Math.')) return node.arguments.map(codeOf);
  return /^input\.reply\.\w+$|^\[.*\.includes\([\w.]+\)$/.test(code) ? ['true', 'false'] : [];
}

/** Skips the code of the misconceptions, and the choice between types of input. */
function mutantsIn(node) {
  if (node === null || typeof node !== 'object') return [];
  if (node.type === 'ConditionalExpression' && codeOf(node.test).startsWith('belief')) return mutantsIn(node.alternate);
  const isRule = node.type !== undefined && !/^input\.type|belief === \S+$| in input$/.test(codeOf(node));
  return [...(isRule ? mutationsOf(node) : []).map((code) => ({ node, code })), ...Object.values(node).flatMap(mutantsIn)];
}

const MUTANTS = mutantsIn(parseAst(SOURCE)).map(({ node, code }) => ({
  name: `${codeOf(node)} -> ${code}`.replace(/\s+/g, ' '),
  student: new Function(`return ${SOURCE.slice(0, node.start)}${code}${SOURCE.slice(node.end)}`)(),
}));

const catches = (decisions, { student }) => decisions.some((each) => wrongParts(each, student(each)).length > 0);
const namesOf = (mutants) => mutants.map(({ name }) => name);

function fiveRounds(topic, first) {
  return [0, 1, 2, 3, 4].flatMap((at) => {
    const source = drillSource({ topic, seed: first + at }, 'en', WITH_PROGRAMS);
    return questionsOf(runLesson(source, 'en', WITH_PROGRAMS).run).map(({ decision }) => decision);
  });
}

/** Returns the decisions of all nodes in a run with lost, late and repeated requests. */
function randomDecisions(seed) {
  const random = new Random(seed);
  const cluster = { ...ROUND_CLUSTER, voters: 3 + random.below(4), ...(seed % 2 === 0 && { maxSizePerMsg: 0 }) };
  const run = new Director(random, random.below(2), WITH_PROGRAMS, cluster);
  const anyNode = () => 1 + random.below(cluster.voters);
  for (let step = 0; step < 100; step++) {
    const node = anyNode();
    const votes = run.nodes.filter(() => random.below(4) > 0);
    const entries = run.nodes.filter(() => run.chance());
    const reach = { votes, entries, late: anyNode(), repeats: anyNode() };
    if (run.frames.at(-1).nodes[node - 1].state === 'StateLeader') run.write(node, reach);
    else if (random.below(6) === 0) run.timeOut(node, reach);
    if (random.below(10) === 0) run.release();
    if (random.below(30) === 0) run.restart(node);
  }
  return run.frames.flatMap(({ number }) => decisionAt(run.frames, number) ?? []);
}

const RANDOM = Array.from({ length: 30 }, (_, seed) => randomDecisions(seed)).flat();
const SAMPLES = [1, 2_028].map((first) => Object.fromEntries(ROUND_ROLES.map((topic) => [topic, fiveRounds(topic, first)])));

/** The rounds, the role of the node, and its input. No round asks about the reply to a request that was sent in another role. */
const CASES = [
  ...['requestVote', 'timeout', 'restart'].map((input) => ['voter', 'follower', input]),
  ['follower', 'follower', 'appendEntries'],
  ...['requestVote', 'appendEntries', 'requestVoteReply', 'timeout', 'restart'].map((input) => ['candidate', 'candidate', input]),
  ...['requestVote', 'appendEntries', 'appendEntriesReply', 'restart'].map((input) => ['leader', 'leader', input]),
];

const select = (decisions, role, type) => decisions.filter(({ state, input }) => state.role === role && input.type === type);

test('the statement of Figure 2 agrees with random runs', () => {
  expect(RANDOM.find((each) => catches([each], { student: followFigure2 }))).toBeUndefined();
});

test.each(CASES)('five rounds as a %s catch each mutant that differs for a %s at %s', (topic, role, input) => {
  const possible = select(RANDOM, role, input);
  const differing = MUTANTS.filter((mutant) => catches(possible, mutant));
  expect(differing.length).toBeGreaterThan(0);
  for (const sample of SAMPLES) {
    const asked = select(sample[topic], role, input);
    expect(namesOf(differing.filter((mutant) => !catches(asked, mutant)))).toEqual([]);
  }
});

test('four mutants are never wrong', () => {
  const asked = Object.values(SAMPLES[0]).flat();
  expect(MUTANTS).toHaveLength(98);
  expect(namesOf(MUTANTS.filter((mutant) => !catches(asked, mutant)))).toEqual([
    // An action without `kept` keeps the whole log too.
    'kept: last -> ...{}',
    // The action already has this vote.
    'vote: belief === "vote-in-memory" ? 0 : me.vote -> ...{}',
    // The entries before the conflict are stored again from the request, which gives the same log.
    'prevLogIndex + conflict -> prevLogIndex',
    // This one differs in real runs, but is a correct answer: nextIndex may go back by any amount (Section 5.3).
    'next - 1 -> 1',
  ]);
});

test('the rounds of a role miss only the rules for requests that cannot matter in it', () => {
  const all = Object.values(SAMPLES[0]).flat();
  const missed = CASES.filter(([, , type]) => type === 'requestVote' || type === 'appendEntries').flatMap(([topic, role, type]) => {
    const inAnyRole = all.filter(({ input }) => input.type === type);
    const asked = select(SAMPLES[0][topic], role, type);
    const mutants = MUTANTS.filter((mutant) => catches(inAnyRole, mutant) && !catches(asked, mutant));
    return namesOf(mutants).map((name) => `${role}, ${type}: ${name}`);
  });
  const ofRivals = (role) => [
    // It has voted for itself, so it denies every request without a newer term anyway.
    `${role}, requestVote: vote: state.votedFor ?? 0 -> ...{}`,
    `${role}, requestVote: input.args.term < me.term -> false`,
    // This is its first request from that leader, so it has none of the entries: any conflict is at the first.
    `${role}, appendEntries: (terms[prevLogIndex + at + 1] ?? entry.term) !== entry.term -> true`,
    `${role}, appendEntries: prevLogIndex + at + 1 -> prevLogIndex + at`,
    `${role}, appendEntries: prevLogIndex + at + 1 -> 1`,
    `${role}, appendEntries: prevLogIndex + at -> prevLogIndex`,
    `${role}, appendEntries: prevLogIndex + at -> at`,
    // A first request begins after all that earlier terms have committed, so it cannot lower the commit index.
    `${role}, appendEntries: leaderCommit > me.commit -> (leaderCommit) >= (me.commit)`,
  ];
  const expected = [
    // It is a follower already.
    'follower, requestVote: role: "follower" -> ...{}',
    'follower, appendEntries: me.role = "follower"; -> ;',
    // A term has one leader, so the request's term is newer and has made it a follower.
    'leader, appendEntries: me.role = "follower"; -> ;',
    ...['candidate', 'leader'].flatMap(ofRivals),
  ];
  expect(missed.toSorted()).toEqual(expected.toSorted());
});
