/** Checks each sentence of the proof, and each mark, against the frame on which it is drawn. */
import { describe, expect, test } from 'vitest';
import { readExpression, runLesson } from '#scenario';
import { entryAt } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { PROOF_FIGURES } from '../../lesson/proof/figures.ts';
import { PROOF_EN } from '../../lesson/proof/text/en.ts';
import { questionAt, sentenceAt } from '../../lesson/proof/words.ts';
import { sceneFrame } from '../pictures/played-run.ts';
import { pictureSource } from '../pictures/scene.ts';

const STOPS = Object.values(PROOF_FIGURES).flatMap(({ stops }) => stops.map((stop) => [stop.sentence ?? stop.question, stop]));
const RUNS = Object.fromEntries(
  [...new Set(STOPS.map(([, { run }]) => run))].map((run) => [run, runLesson(pictureSource({ run }), 'en', WITH_PROGRAMS)]),
);

const hasE = (node) => `termAt(${node}, 2) == 2`;
const votes = (candidate, term) => `nodes[N].vote == ${candidate} and nodes[N].term == ${term}`;

/** Expressions, in which a symbol such as `$V` stands for its node. */
const CLAIMS = {
  firstMajority: 'commit == 2 and nodes[4].last == 1 and nodes[5].last == 1',
  secondMajority: 'not nodes[1].up and not nodes[2].up',
  overlap: 'count("down") == 2',
  sharedNode: 'nodes[$V].up and nodes[$V].last == 2',
  elected: 'leader == $L and term == 1',
  rival: 'nodes[$M].role == "candidate" and nodes[$M].term == nodes[$L].term',
  secondVote: 'nodes[$V].term == nodes[$M].term and nodes[$V].last + nodes[$M].last == 0',
  oneVote: 'nodes[$V].vote == $L and leaders == 1 and nodes[$M].role == "candidate" and inflight($M, $V) + inflight($V, $M) == 0',
  created: 'leader == $L and term == 3 and nodes[2].last == 2 and nodes[3].last == 2',
  claim: 'nodes[$L].last == 3',
  checked: 'termAt($F, 2) == termAt($L, 2) and termAt($F, 3) == 3 and termAt(3, 2) == 1',
  induction: 'commit == 0',
  extended: 'nodes[$F].last == 3',
  matching: 'termAt(3, 2) == 2 and termAt(3, 3) == 3',
  committed: 'leader == 1 and term == 2 and nodes[1].commit == 2',
  suppose: `nodes[$L].role == "candidate" and nodes[$L].term > 2 and not (${hasE('$L')})`,
  voter: `${hasE(3)} and not (${hasE(4)}) and not (${hasE(5)})`,
  storedFirst: `${hasE('$V')} and nodes[$V].term == 2`,
  kept: hasE('$V'),
  denied: 'nodes[$L].lastTerm == 1 and nodes[$V].lastTerm == 2 and nodes[$V].term == nodes[$L].term and nodes[$V].vote == 0',
  sameTerm: `nodes[$L].lastTerm == 2 and nodes[$V].lastTerm == 2 and nodes[$L].last >= nodes[$V].last and ${hasE('$L')}`,
  laterTerm: 'leader == $L and nodes[$L].lastTerm == 3 and nodes[$M].term == 3 and nodes[$M].vote == $M and nodes[$L].term == 4',
  earlierLeader: `${hasE('$M')} and not (${hasE(5)})`,
  inherited: `${hasE('$M')} and ${hasE('$L')}`,
  contradiction: `${hasE('$L')} and termAt($L, 1) == 1`,
  figure8: 'leader == 1 and term == 4 and termAt($L, 2) == 3 and commit < 2',
  failingSentence: hasE('$V'),
  votedFirst: `leader == $L and term == 3 and nodes[$V].last == 1 and ${votes('$L', 3).replaceAll('N', '$V')}`,
  overwritten: `leader == $L and term == 5 and ${[1, 2, 3].map((node) => `termAt(${node}, 2) == 3`).join(' and ')}`,
  applied: `nodes[$A].applied == 2 and ${hasE('$A')}`,
  otherEntry: 'termAt($B, 2) == 1 and nodes[$B].applied < 2',
  laterLeader: 'term > 2',
  sameEntry: `leader == $L and ${hasE('$L')}`,
  sameStates: `nodes[$B].applied == 4 and nodes[$L].applied == 4 and ${hasE('$B')}`,
};

/** The condition that holds for each member `N` of a majority, and the scene in which it does if that is not the stop's own. */
const MEMBERS = {
  a: ['nodes[N].last == 2'],
  b: ['nodes[N].up'],
  elected: [votes('$L', 1)],
  rivalNeeds: ['nodes[N].term == 1'],
  stored: [`${hasE('N')} and nodes[N].term == 2`, 'committed'],
  needs: ['nodes[N].up'],
  voted: [votes('$L', 'nodes[$L].term')],
  storedLate: [`${hasE('N')} and nodes[N].term == 4`],
  storesLater: [`${hasE('N')} and nodes[N].term == 4`, '(c) On a majority'],
  votedEarly: [votes('$L', 3), '(b) A different entry'],
};

test.each(Object.keys(RUNS))('the run %s meets its expectations, and is safe', (id) => {
  const { ok, run, trouble, problems } = RUNS[id];
  expect(ok, JSON.stringify({ trouble, problems })).toBe(true);
  expect([...run.expectations.filter((each) => !each.ok), ...run.warnings, ...run.frames.at(-1).violations]).toEqual([]);
});

describe.each(STOPS)('%s', (name, stop) => {
  const frameAt = (scene = stop.scene) => sceneFrame(RUNS[stop.run].run, scene);
  const holds = (claim, scene) => readExpression(claim.replace(/\$(\w)/g, (_, symbol) => stop.nodes[symbol])).holds(frameAt(scene));

  test('holds in its frame', () => {
    expect(holds(CLAIMS[name])).toBe(true);
  });

  test('has true marks', () => {
    const { majorities = [], entries = [], prefix, nodes: { V } = {} } = stop;
    const { nodes: all } = frameAt();
    const logOf = (id) => Array.from({ length: prefix.index }, (_, at) => entryAt(all[id - 1].log, at + 1));
    for (const { nodes, label } of majorities) {
      const [claim, scene] = MEMBERS[label];
      expect(nodes.filter((node) => holds(claim.replaceAll('N', node), scene)).length, label).toBe(3);
      if (V !== undefined) expect(nodes).toContain(V);
    }
    for (const node of prefix?.nodes ?? []) expect(logOf(node)).toEqual(logOf(prefix.nodes[0]));
    expect(entries.filter(({ index, term }) => !all.some(({ log }) => entryAt(log, index)?.term === term))).toEqual([]);
  });
});

describe.each(['en', 'zh'])('in %s', (language) => {
  test.each(Object.entries(PROOF_FIGURES))(
    '%s asks a question, gives a reason for each wrong answer, and explains the right one',
    (_, { stops }) => {
      const asked = stops.flatMap((stop, at) => ('question' in stop ? at : []));
      expect(asked).not.toEqual([]);
      for (const at of asked) {
        const { choices } = questionAt(stops[at], language);
        expect(choices.map(({ reply }) => reply === '')).toEqual(choices.map(({ isRight }) => isRight));
        expect(sentenceAt(stops[at + 1], language)).not.toBe('');
      }
    },
  );
});

/** The text version and the handout have no questions. */
const CONCLUSIONS = {
  overlap: ['more than half', '超过半数'],
  secondVote: ['one vote per term', '每个任期只投一票'],
  induction: ['The claim held', '命题此前一直成立'],
  voter: ['some node V is in both majorities', '某个节点 V 同时属于两个多数派'],
  earlierLeader: ['L is the first leader after T without', 'L 是 T 之后第一个没有 E 的领导者'],
  failingSentence: ['“V stored E before it voted” fails', '“V 先存储 E，后投票”不成立'],
  laterLeader: ['Leader Completeness', '领导者完整性'],
};

test.each(Object.keys(PROOF_EN.questions))('the sentence after the question %s states its conclusion', (question) => {
  const [, next] = STOPS[STOPS.findIndex(([name]) => name === question) + 1];
  const [english, chinese] = CONCLUSIONS[question];
  expect(sentenceAt(next, 'en')).toContain(english);
  expect(sentenceAt(next, 'zh')).toContain(chinese);
});

test('every text has a stop', () => {
  expect(STOPS.map(([name]) => name).sort()).toEqual(Object.keys({ ...PROOF_EN.sentences, ...PROOF_EN.questions }).sort());
});
