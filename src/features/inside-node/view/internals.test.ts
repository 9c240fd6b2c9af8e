import { expect, test } from 'vitest';
import { PRESETS, presetScenario, type Scenario } from '#scenario';
import { type Frame, lastIndexOf, regionFrame, sentBy } from '#sim';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { extendInsides, machineOf, type Substep, substepsIn, writtenBy } from '../core/index.ts';
import { durableEnd, internalsAfter } from './internals.ts';
import { insideScene } from './scene.ts';

/** Of clusters with many groups those in which regions begin, grow and move. */
const OF_REGIONS = ['two-regions', 'region-split', 'region-first-vote', 'region-grows', 'region-moves'];

/** Returns the facts and messages of the frame's event that no substep includes. */
function leftOut(frame: Frame, steps: readonly Substep[]): readonly string[] {
  const told = new Set<unknown>(steps.flatMap(({ facts, flights }) => [...facts, ...flights]));
  const all = [...frame.facts, ...sentBy(frame).filter(({ copyOf }) => copyOf === 0)];
  return all.filter((each) => !told.has(each)).map((each) => ('type' in each ? each.type : each.message.type));
}

function wrongIn(id: string, frames: readonly Frame[], { cluster }: Scenario): readonly string[] {
  const wrong: string[] = [];
  const insides = extendInsides(undefined, cluster, (number) => frames[number] as Frame, frames.length - 1);
  for (const frame of frames.slice(1)) {
    const before = frames[frame.number - 1] as Frame;
    const machine = machineOf(frame);
    const [was, now] = [before.nodes[machine - 1], frame.nodes[machine - 1]];
    const steps = substepsIn(insides, before, frame);
    const missing = machine === 0 ? [] : leftOut(frame, steps);
    if (missing.length > 0) wrong.push(`${id} #${frame.number} leaves out ${missing}`);
    if (was === undefined || now === undefined || now.health !== 'up' || steps.length === 0) continue;
    const internals = internalsAfter({ was, now, steps, written: writtenBy(insides, machine, before.number) }, steps.length);
    const told = [
      internals.state,
      internals.term,
      internals.last,
      internals.commit,
      internals.applied,
      internals.durable,
      [...internals.pairs].sort().join(),
    ];
    const { state, term, log, commit, applied, pairs } = now;
    const real = [state, term, lastIndexOf(log), commit, applied, durableEnd(now), [...pairs].sort().join()];
    const isSame =
      told.every((each, i) => each === real[i]) && internals.stable === now.stable && `${internals.conf.voters}` === `${now.conf.voters}`;
    if (!isSame)
      wrong.push(
        `${id} #${frame.number} ${steps.map(({ kind }) => kind).join(' ')}: ${told} (${internals.stable}) is ${real} (${now.stable})`,
      );
  }
  return wrong;
}

test('after its last substep a node holds what the frame says, in each region', () => {
  // The Inside view exists only for etcd's core.
  const wrong = PRESETS.filter(({ text }) => !text.includes('algorithm: paper')).flatMap(({ id }) => {
    const scenario = presetScenario(id, undefined, WITH_PROGRAMS) as Scenario;
    if (scenario.cluster.regions.length > 0 && !OF_REGIONS.includes(id)) return [];
    const { frames, last } = playedOnce(scenario);
    const regions = last.regions?.map((_region, at) => at + 1) ?? [1];
    return regions.flatMap((region) =>
      wrongIn(
        `${id}, region ${region}`,
        frames.map((frame) => regionFrame(frame, region)),
        scenario,
      ),
    );
  });
  expect(wrong).toEqual([]);
});

test('a node stays down while its disk is damaged', () => {
  const scenario = presetScenario('flipped-bit', undefined);
  const { frames } = playedOnce(scenario);
  const insides = extendInsides(undefined, scenario.cluster, (number) => frames[number], frames.length - 1);
  const shown = frames.slice(1).flatMap((frame) => {
    const previous = frames[frame.number - 1];
    const steps = substepsIn(insides, previous, frame);
    if (steps[0]?.kind !== 'disk') return [];
    return insideScene({ frame, previous, node: machineOf(frame), steps, at: 0, written: 0, size: { width: 800, height: 500 } }).isUp;
  });
  expect(shown).toEqual([false]);
});
