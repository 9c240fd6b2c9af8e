import { expect, test } from 'vitest';
import { decodeLink, encodeLink, presetScenario, runScenario, type Scenario } from '#scenario';
import type { Frame } from '#sim';
import { narrate } from '#testkit/view/step/clauses';
import { EN } from '#view/text';
import { diskOf, extendTraffic, regionsOf, sentBy, sentByAll } from './index.ts';

/** The run of a preset up to the frame that is the first of its kind. */
function until(id: string, is: (frame: Frame) => boolean) {
  const scenario = presetScenario(id, undefined) as Scenario;
  const { frames } = runScenario(scenario);
  const frame = frames.find(is) ?? expect.unreachable();
  const traffic = extendTraffic(undefined, (number) => frames[number] as Frame, frames.length - 1);
  return { frame, traffic };
}

const asked = (calls: number) => (frame: Frame) => (frame.regions ?? []).every((own) => own.calls.length >= calls);

test('each region says its keys, who leads it, and who is a member; a member has a term and an index of its own', () => {
  const { frame } = until('two-regions', asked(1));
  const regions = regionsOf(frame);
  expect(regions.map(({ region, from, to, leader }) => [region, from, to, leader])).toEqual([
    [1, '', 'm', 1],
    [2, 'm', '', 3],
  ]);
  expect(regions.map(({ members }) => members.map((member) => member?.role))).toEqual([
    ['leader', 'follower', 'follower', undefined],
    ['follower', undefined, 'leader', 'follower'],
  ]);
  expect(regionsOf({ ...frame, keys: [] })).toEqual([]);
});

test('writes of many regions at one moment wait for two syncs of a disk: the one that runs, and the next one', () => {
  const { frame, traffic } = until('one-disk', asked(1));
  const { waiting } = diskOf(traffic, frame, 2);
  expect(waiting.length).toBeLessThanOrEqual(2);
  expect(waiting.flatMap(({ regions }) => regions).length).toBeGreaterThan(waiting.length);
  const later = until('one-disk', ({ time }) => time > frame.time + 100_000);
  const { done, writes } = diskOf(later.traffic, later.frame, 2);
  expect(writes).toBe(done.reduce((sum, { regions }) => sum + regions.length, 0));
  expect(done.length).toBeLessThan(writes);
});

test('what leaves at one moment is one packet, with messages of several regions', () => {
  const nothing = { saved: [], sent: [], ways: [] };
  const { frame, traffic } = until('one-disk', (each) =>
    sentBy({ last: each, ...nothing }, each, 2).onWay.some(({ messages }) => new Set(messages.map(({ region }) => region)).size > 1),
  );
  const { onWay, packets, messages } = sentBy(traffic, frame, 2);
  expect(onWay.map(({ to }) => to)).toEqual(onWay.map(({ to }) => to).sort());
  for (const bundle of onWay) expect(new Set(bundle.messages.map(({ flight }) => flight.due)).size).toBe(1);
  expect(packets).toBeLessThan(messages);
});

test('while all regions sleep the counter has the messages of the nodes: six requests and six answers in each of five rounds', () => {
  const { frame, traffic } = until('region-liveness', ({ time }) => time > 5_000_000);
  expect(sentByAll(traffic, frame, 'bundled')).toEqual({ packets: 60, messages: 60, way: 'bundled' });
  expect(sentBy(traffic, frame, 2)).toEqual({ onWay: [], packets: 20, messages: 20 });
});

test('a link may have both liveness and placement; the rounds of the driver are not counted or narrated as liveness rounds', async () => {
  const preset = presetScenario('region-liveness', undefined) as Scenario;
  const link = await encodeLink(
    { scenario: { ...preset, cluster: { ...preset.cluster, placement: true } }, step: undefined },
    presetScenario,
  );
  const decoded = decodeLink(link, presetScenario);
  const { frames } = runScenario({ ...(decoded.ok ? decoded.value.scenario : expect.unreachable()), acts: [] }, 1_500);
  const frame = frames.find(({ time, support }, at) => time > 5_000_000 && support !== frames[at - 1]?.support) ?? expect.unreachable();
  const traffic = extendTraffic(undefined, (number) => frames[number] as Frame, frame.number);
  expect(sentByAll(traffic, frame, 'bundled').messages).toBe(60);
  const sentences = frames.slice(frame.number - 1, frame.number + 1).map((each) => narrate(each, frames[each.number - 1], EN).what);
  expect(sentences).toEqual(['The placement driver receives reports.', 'The nodes exchange liveness support messages.']);
});
