/** Makes runs in which much happens in few steps: faults follow each other closely, and elections are triggered in place of waiting. */
import { pick } from '#proof';
import type { Random } from '#raft';
import { type Command, type Frame, leaderOf } from '#sim';
import { FIRST_STAGE_WITH_CRASHES, type Trial } from './trial.ts';

/** Continues a run up to frame `limit`. */
export function addDenseFaults(trial: Trial, random: Random, limit: number): void {
  const eventsPerFault = pick(random, [4, 6, 10, 16]);
  while (!trial.isOver && trial.head.number < limit) {
    const { head } = trial;
    const isIdle = head.flights.every(({ status }) => status !== 'flying');
    const acts = head.number >= head.nodes.length && (isIdle ? random.below(4) > 0 : random.below(eventsPerFault) === 0);
    if (acts) trial.act(...denseCommands(head, random, trial.stage >= FIRST_STAGE_WITH_CRASHES, trial.run.cluster.snapshots === true));
    else if (!trial.step()) break;
  }
}

/** Draws commands that are likely to change something in this frame. */
function denseCommands(frame: Frame, random: Random, mayCrash: boolean, hasSnapshots: boolean): readonly Command[] {
  const ids = frame.nodes.map(({ id }) => id);
  const leaders = frame.nodes.filter(({ state }) => state === 'StateLeader');
  const others = frame.nodes.filter(({ state, health }) => state !== 'StateLeader' && health === 'up');
  const campaign: Command[] = [{ type: 'campaign', node: others.length > 0 ? pick(random, others).id : 1 }];
  if (frame.nodes.every(({ term }) => term === 0)) return campaign;
  const node = random.below(2) === 0 ? (leaderOf(frame)?.id ?? 1) : pick(random, ids);
  const choices: (readonly Command[])[] = [campaign, campaign, [{ type: 'partition', groups: [[node], ids.filter((id) => id !== node)] }]];
  for (const { id } of [...leaders, ...leaders, ...leaders]) {
    choices.push([{ type: 'request', node: id, op: { type: 'put', key: 'x', value: `${frame.calls.length + 1}` } }]);
  }
  if (random.below(4) === 0) choices.push([{ type: 'request', node, op: { type: 'put', key: 'x', value: `${frame.calls.length + 1}` } }]);
  if (frame.links.length > 0) choices.push([{ type: 'heal-all' }]);
  if (ids.length > 3) {
    const minority = [
      node,
      pick(
        random,
        ids.filter((id) => id !== node),
      ),
    ];
    choices.push([{ type: 'partition', groups: [minority, ids.filter((id) => !minority.includes(id))] }]);
  }
  for (const { id, applied, log } of hasSnapshots ? frame.nodes : []) {
    if (applied > log.snapshot.index) choices.push([{ type: 'snapshot', node: id }]);
  }
  const held = frame.flights.filter(({ status }) => status === 'held');
  if (held.length > 0) choices.push([{ type: 'deliver', message: pick(random, held).id }]);
  if (mayCrash)
    choices.push([
      { type: 'crash', node },
      { type: 'restart', node },
    ]);
  const flying = frame.flights.filter(({ status }) => status === 'flying');
  if (flying.length === 0) return pick(random, choices);
  const message = pick(random, flying).id;
  const micros = pick(random, [15_000, 40_000, 100_000]);
  choices.push(
    [{ type: 'drop', message }],
    [{ type: 'duplicate', message }],
    [{ type: 'delay', message, micros }],
    [{ type: 'hold', message }],
  );
  return pick(random, choices);
}
