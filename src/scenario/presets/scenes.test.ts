import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fetchProgram } from '#programs';
import { readScenarioFile } from '../file/read.ts';
import { playScenarioFile } from '../file/run.ts';
import { loadRunOptions, runScenario } from '../run.ts';

const flies = (type) => (frame) => frame.flights.some(({ message }) => message.type === type);
const candidates = ({ nodes }) => nodes.filter(({ state, health }) => health === 'up' && state === 'StateCandidate');

/** What a scene's picture must show if its name or note has these words. */
const CLAIMS = [
  [/(?:candidate and|itself and|first and|target) sends RequestVote|A second RequestVote|node 5 requests votes/, flies('MsgVote')],
  [/sends AppendEntries to all/, flies('MsgApp')],
  [/sends InstallSnapshot|sends its snapshot in/, flies('MsgSnap')],
  [/sends TimeoutNow/, flies('MsgTimeoutNow')],
  [/and votes? for (?:itself|themselves)\.$|votes for itself and/, (frame) => candidates(frame).every(({ votes }) => votes.length > 0)],
  [/time out together/, ({ nodes }) => nodes.every(({ term }) => term === nodes[0].term)],
  [/client keeps waiting|still waiting for a response/, ({ calls }) => calls.some(({ status }) => status === 'pending')],
  [/^The node refuses to start/, ({ facts }) => facts.some(({ type }) => type === 'Stopped')],
  [/^One bit flips/, ({ facts }) => facts.some(({ type }) => type === 'Damaged')],
];

const FILES = ['.', '../course/lessons', '../course/misconceptions'].flatMap((folder) => {
  const url = new URL(`${folder}/`, import.meta.url);
  return readdirSync(url)
    .filter((name) => name.endsWith('.raft'))
    .map((name) => [name, readFileSync(new URL(name, url), 'utf8')]);
});
const claimsIn = (text) => CLAIMS.filter(([words]) => words.test(text));
const WITH_CLAIMS = FILES.filter(([, source]) =>
  [...source.matchAll(/beat "([^"]*)": (.*)/g)].some(([, name, note]) => claimsIn(`${name}: ${note}`).length > 0),
);

test.each(WITH_CLAIMS)('%s: each scene stops where its sentence is visible', async (_, source) => {
  const { file } = readScenarioFile(source);
  const options = await loadRunOptions(file, fetchProgram);
  const pieces = playScenarioFile(file, options);
  let piece = pieces.next();
  while (!piece.done) piece = pieces.next();
  const { scenario, beats } = piece.value;
  const { frames } = runScenario(scenario, beats.at(-1).frame, options);
  for (const { name, note, frame } of beats) {
    for (const [, holds] of claimsIn(`${name}: ${note}`)) expect(holds(frames[frame]), `${name}: ${note}`).toBe(true);
  }
});
