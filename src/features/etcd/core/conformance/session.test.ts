/** The terminal prints what etcdctl 3.6 has printed against a real cluster, letter for letter. */
import { describe, expect, test } from 'vitest';
import { sampleOf } from '#testkit/sample';
import { checkSession, isLeftOut, isSession } from './session.ts';
import { isPlayedChanged, textsOf, withChangedByte } from './transcripts.testkit.ts';

describe('recorded sessions of etcdctl', () => {
  const sessions = textsOf('etcdctl');
  const played = sessions.filter(([, text]) => !isLeftOut(text));

  test('all sessions are there, and one is left out on purpose', () => {
    expect(sessions).toHaveLength(25);
    expect(sessions.every(([, text]) => isSession(text))).toBe(true);
    expect(sessions.filter(([, text]) => isLeftOut(text)).map(([name]) => name)).toEqual(['etcdctl/users-and-roles.txt']);
  });

  test.each(played)('%s prints the same', (_, text) => {
    expect(checkSession(text)).toBeUndefined();
  });

  test('one changed byte of expected output is found, at exactly its command', () => {
    for (const [i, [name, text]] of sampleOf([...played.entries()], 4)) {
      if (!isPlayedChanged(text)) continue;
      const { changed, step } = withChangedByte(text, i);
      expect({ name, step: checkSession(changed)?.step }).toEqual({ name, step });
    }
  });
});
