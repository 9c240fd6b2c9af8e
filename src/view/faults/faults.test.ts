import { describe, expect, test } from 'vitest';
import { settledRun } from '#testkit/sim/run';
import { plainRun } from '../compare/plain-run.ts';
import { troubleWord } from '../inspector/trouble.ts';
import { describeOutcome } from '../narrator/index.ts';
import { Words } from '../narrator/words/words.ts';
import { linkSigns } from '../network/link-signs.ts';
import { EN } from '../text/en.ts';
import { pictureText } from '../text-view/text-view.ts';
import { extendRunIndex } from '../timeline/run-index.ts';
import { LINK_FAULT_NAMES, LINK_FAULTS, linkFaultsOf } from './link-faults.ts';
import { MACHINE_FAULTS, machineFaultsOf } from './node-faults.ts';
import { FAULT_OFFERS, faultBar, needsDownNode } from './offers.ts';

const ENDS = { from: 1, to: 2, both: false };
const newWorld = (setup) => settledRun({ voters: 3, ...setup }, 2).world;

/** Returns the words and marks that the page has for node 2 and the link to it. */
function shown({ head, frames, setup }) {
  const { lines } = describeOutcome(plainRun(setup, frames), { from: 0, to: head.number, state: undefined }, EN, { isWhole: true });
  const { lanes } = extendRunIndex(undefined, (number) => frames[number], head.number, setup);
  const scene = { frame: head, step: { marks: [] }, now: head.time, setup, text: EN };
  return {
    label: troubleWord(EN, head.nodes[1], setup),
    signs: linkSigns(head.links, setup, 1, 2),
    outcome: lines.find(({ key }) => key === 'faults')?.text.text,
    timeline: lanes.faults.filter(({ to }) => to === undefined).map(({ type }) => type),
    text: pictureText(scene, false),
  };
}

describe.each(Object.entries(MACHINE_FAULTS))('%s', (_, row) => {
  function injected() {
    const world = newWorld();
    if (needsDownNode(row)) world.act({ type: 'crash', node: 2 });
    world.act(row.command(2, row.choices?.initial, world.head.number));
    return world;
  }

  test('is shown on the ring, in the outcome, on the timeline and in the Text view', () => {
    const world = injected();
    const word = EN.trouble.word[row.test(world.head.nodes[1], world.setup)];
    const { label, outcome, timeline, text } = shown(world);
    expect([label, outcome.toLowerCase(), text]).toEqual(Array(3).fill(expect.stringContaining(word)));
    expect(timeline).toContain(row.look);
  });

  if (row.repair === undefined) return;

  test('ends with its repair', () => {
    const world = injected();
    world.act(row.repair(2, world.setup));
    expect(row.test(world.head.nodes[1], world.setup)).toBeUndefined();
  });
});

test.each(LINK_FAULT_NAMES)('the link fault %s is shown everywhere, until its repair', (name) => {
  const world = newWorld();
  const row = LINK_FAULTS[name];
  world.act(row.command(ENDS));
  expect(linkFaultsOf(world.head.links[0], world.setup)).toEqual([name]);
  expect(shown(world)).toMatchObject({
    signs: [row.sign],
    outcome: new Words(undefined, EN).plain([{ type: 'fault', fault: { type: name, ways: [[1, 2]] } }]),
    timeline: [expect.any(String)],
  });
  expect(shown(world).text).toContain(EN.textView.link(1, 2, '').replace(/\W+$/, ''));
  world.act(row.repair(ENDS, world.setup));
  expect(shown(world)).toMatchObject({ signs: [], outcome: undefined, timeline: [] });
});

test('a faster disk and a better link are no faults', () => {
  const world = newWorld({ flushLatency: 20_000, loss: 0, duplicate: 100 });
  world.act({ type: 'flush-latency', node: 2, micros: 1_000 });
  world.act({ type: 'link', ...ENDS, latency: 1_000, duplicate: 0 });
  expect(shown(world)).toMatchObject({ label: undefined, signs: [], outcome: undefined, timeline: [] });
});

test('the faults of a node are listed with the worst last', () => {
  const world = newWorld();
  for (const name of ['lying', 'muted', 'full', 'fail-flush', 'slow', 'clock']) {
    world.act(MACHINE_FAULTS[name].command(2, MACHINE_FAULTS[name].choices?.initial, 0));
  }
  const states = machineFaultsOf(world.head.nodes[1], world.setup).map(({ state }) => state);
  expect(states).toEqual(['clock-slow', 'slow', 'fail-flush', 'full', 'muted', 'beyond-model', 'lying']);
});

test('a fault of a disk at rest is barred while its node is up, and one in force is not offered again', () => {
  const world = newWorld();
  const bars = () => Object.fromEntries(FAULT_OFFERS.map((offer) => [offer, faultBar(offer, world.head.nodes[1], world.setup)]));
  expect(bars()).toMatchObject({ slow: undefined, lying: undefined, damage: 'node-is-up', stale: 'node-is-up', lose: 'node-is-up' });
  world.act({ type: 'lying-disk', node: 2, on: true });
  world.act({ type: 'crash', node: 2 });
  expect(bars()).toMatchObject({ lying: 'in-force', damage: undefined, stale: undefined, lose: undefined });
  world.act({ type: 'lose-disk', node: 2 });
  expect(new Set(Object.values(bars()))).toEqual(new Set(['disk-is-lost']));
});
