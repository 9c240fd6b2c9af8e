/** The marks and the messages that a rule's scenes draw. */
import { describe, expect, test } from 'vitest';
import { playRule, RULE_CATALOGUE, ruleById, scenesOfRule, topicsOfRule } from '#scenario';
import { entryAt, SIDES } from '#sim';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { askedMessage, isMessageOfScene, plainRun, sceneMarks } from '#view/compare';
import { cellText } from '#view/log';
import { marksOf, markTexts, stepAt } from '#view/step';
import { EN } from '#view/text';
import { storyLayout } from './story-layout.ts';

const nameOf = ({ message }) => `${message.type} ${message.from}→${message.to}`;

function sidesAt(id, kind) {
  const rule = ruleById(id);
  const played = playRule(rule, WITH_PROGRAMS);
  const runs = played.map(({ scenario, frames }) => plainRun(scenario.cluster, frames));
  const story = scenesOfRule(rule);
  const scene = story.find((each) => each.kind === kind);
  const picture = storyLayout(rule, story, played);
  return SIDES.map((side) => {
    const shown = { story, scene, side, picture, subject: rule.pair.subject, frames: played[side].frames };
    const { frame, marks } = stepAt(runs[side], scene.frames[side]);
    return {
      marks: sceneMarks(shown, runs, marks),
      messages: frame.flights.filter((flight) => isMessageOfScene(shown, flight)).map(nameOf),
      asked: frame.flights.filter(({ id }) => id === askedMessage(shown)).map(nameOf),
    };
  });
}

const marksAt = (id, kind, shape) => sidesAt(id, kind).map(({ marks }) => marksOf(marks, shape));
const SCENES = RULE_CATALOGUE.flatMap((rule) => scenesOfRule(rule).map((scene) => ({ ...scene, id: rule.id })));

test.each(RULE_CATALOGUE.filter((rule) => topicsOfRule(rule).includes('logs')))('$id lists the entries that its sentences name', (rule) => {
  const played = playRule(rule, WITH_PROGRAMS);
  for (const { frames, entries, en } of scenesOfRule(rule)) {
    const sentences = [en.headline, en.detail, ...(en.captions ?? [])].join(' ');
    const logs = SIDES.flatMap((side) => played[side].frames[frames[side]].nodes.map(({ log }) => log));
    const stored = logs.flatMap((log) => Array.from({ length: 20 }, (_, position) => entryAt(log, position + 1) ?? []).flat());
    const named = stored.filter((entry) => entry.type === 'EntryNormal' && entry.data?.length && sentences.includes(cellText(EN, entry)));
    expect(entries).toEqual(expect.arrayContaining(named.map(({ index }) => index)));
  }
});

describe('before the decision', () => {
  test.each(SCENES.filter(({ isShared }) => isShared))(
    '$id: the $kind shows nothing that only the run with the rule has',
    ({ id, kind }) => {
      const [first, second] = sidesAt(id, kind).map(({ marks, messages }) => [
        ...markTexts(
          marks.filter(({ shape }) => shape !== 'halo'),
          EN,
        ),
        ...messages,
      ]);
      expect(second).toEqual(expect.arrayContaining(first));
    },
  );

  test.each(['commit-limit', 'consistency-check', 'heartbeat-timer'])('%s asks about a heartbeat, and draws it', (id) => {
    const [{ asked, messages }] = sidesAt(id, 'question');
    expect(asked).toEqual(['MsgHeartbeat 1→2']);
    expect(messages).toContain(asked[0]);
  });

  test.each(['one-vote', 'saved-vote', 'saved-term'])('%s shows the vote that its situation names', (id) => {
    expect(marksAt(id, 'situation', 'note')[0].map(({ node, words }) => [node, words(EN)])).toEqual([[2, 'voted for 1']]);
  });

  test('a heartbeat that the sentences do not name is left out', () => {
    expect(sidesAt('read-index', 'question')[0].messages).toEqual([]);
  });
});

describe('at the decision', () => {
  test.each(SCENES.filter(({ kind }) => kind === 'decision'))(
    '$id: both sides show the message of the question, if it has one',
    ({ id }) => {
      const [{ asked }] = sidesAt(id, 'question');
      expect(marksAt(id, 'decision', 'cause').map((causes) => causes.map(({ flight }) => nameOf(flight)))).toEqual([asked, asked]);
    },
  );

  test.each([
    ['fsync', [[], ['MsgAppResp 2→1']]],
    ['leadership-transfer', [['MsgTimeoutNow 1→2'], []]],
    ['inflight-limit', [Array(2).fill('MsgApp 1→3'), Array(4).fill('MsgApp 1→3')]],
  ])('%s draws only the messages of the reaction', (id, expected) => {
    expect(sidesAt(id, 'decision').map(({ messages }) => messages)).toEqual(expected);
  });

  test.each([
    ['saved-vote', ['voted for 1', EN.marks.noVote]],
    ['heartbeat-timer', ['timeout in 216 ms', 'timeout in 7 ms']],
  ])('%s states on both sides what the shapes do not show', (id, expected) => {
    expect(marksAt(id, 'decision', 'note').flatMap((notes) => notes.map(({ words }) => words(EN)))).toEqual(expected);
  });
});

describe('at the harm', () => {
  test.each([
    ['step-down', ['done', 'delayed']],
    ['odd-size', ['done', 'delayed']],
    ['read-index', ['waiting', 'stale']],
  ])('%s marks a waiting request only if the rule would have let it succeed', (id, states) => {
    expect(marksAt(id, 'harm', 'request').map(([{ state }]) => state)).toEqual(states);
  });

  test('an overwritten entry is labelled as committed only in the run that committed it', () => {
    const labelled = marksAt('own-term-commit', 'harm', 'tag').map((tags) => tags.filter(({ lines }) => lines(EN)[0] === 'committed'));
    expect(labelled.map((tags) => tags.map(({ node }) => node))).toEqual([[], [1]]);
  });

  test('an entry that only a follower takes for committed is not labelled so', () => {
    expect(marksAt('commit-limit', 'harm', 'tag')[1].flatMap(({ lines }) => lines(EN))).not.toContain('committed');
  });

  test('a leader that ignores the higher term is seen to reject the entry', () => {
    expect(marksAt('step-down', 'harm', 'cause').map(([{ flight }]) => flight.message.reject)).toEqual([false, true]);
  });
});
