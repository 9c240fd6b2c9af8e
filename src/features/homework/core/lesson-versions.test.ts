import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { keyChangeOf } from './lesson-versions.ts';

const COPY = `scenario: Votes
steps:
  at 10ms: scene "Waiting": Nobody leads.
  ask "Who will lead?": nodes[n].role == "leader"
  when leader: scene "Elected": It has won.
`;
const CORRECTED = COPY.replace('"leader"', '"follower"');

const changeTo = (source) => keyChangeOf(0, COPY, source, fetchProgram);

test('a reworded note changes no key', async () => {
  expect(await changeTo(COPY.replace('Nobody leads.', 'There is no leader yet.'))).toBeUndefined();
});

test('a corrected key is a change, whose digest outlasts a reworded note but not another correction', async () => {
  const { digest, isBroken } = await changeTo(CORRECTED);
  expect(isBroken).toBe(false);
  expect((await changeTo(CORRECTED.replace('It has won.', 'Done.'))).digest).toBe(digest);
  expect((await changeTo(CORRECTED.replace('lead?', 'follow?'))).digest).not.toBe(digest);
});

test('a lesson with an error may hold a correction', async () => {
  expect(await changeTo(`${COPY}  nonsense\n`)).toMatchObject({ isBroken: true });
});
