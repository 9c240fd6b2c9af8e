/** The store answers what a real etcd 3.6 has answered, letter for letter. */
import { describe, expect, test } from 'vitest';
import { sampleOf } from '#testkit/sample';
import { checkStory, isStory } from './story.ts';
import { isPlayedChanged, textsOf, withChangedByte } from './transcripts.testkit.ts';

describe('conformance with etcd', () => {
  const stories = textsOf('etcd-stories');
  const random = textsOf('etcd-random');

  test('all stories and random transcripts are there', () => {
    expect([stories.length, random.length]).toEqual([78, 300]);
    expect([...stories, ...random].filter(([, text]) => !isStory(text))).toEqual([]);
  });

  test.each(stories)('%s is answered letter for letter', (_, text) => {
    expect(checkStory(text)).toBeUndefined();
  });

  test('every random transcript is answered letter for letter', () => {
    expect(
      sampleOf(random, 4)
        .map(([name, text]) => [name, checkStory(text)] as const)
        .filter(([, failure]) => failure !== undefined),
    ).toEqual([]);
  });

  test('one changed byte of expected output is found, at exactly its command', () => {
    for (const [i, [name, text]] of sampleOf([...stories.entries()], 6)) {
      if (!isPlayedChanged(text)) continue;
      const { changed, step } = withChangedByte(text, i);
      expect({ name, step: checkStory(changed)?.step }).toEqual({ name, step });
    }
  });
});
