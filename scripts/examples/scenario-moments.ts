/** The moments on the cards of the scenarios about elections, which would otherwise look alike. */
import { runScenario, runScenarioFile } from '#scenario';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { roleOf } from '#view/frame';
import { presetFile } from '../../src/scenario/presets/library.ts';
import type { RingMoment } from '../../src/view/library/ring.ts';
import { cutOf } from '../../src/view/network/reach.ts';

/** By preset, the scene that it is about. */
export const KEY_SCENES: Readonly<Record<string, string>> = {
  'calm-election': 'A leader is elected',
  'you-are-the-network': 'Four requests wait',
  'split-vote': 'Two candidates',
  'leader-crash': 'No heartbeats',
  'disruptive-returner': 'Repeated elections',
  'disruptive-returner-prevote': 'Pre-votes go unanswered',
  'leadership-transfer': 'An immediate election',
  'paper-figure-4': 'A candidate tries again',
  'paper-figure-5': 'A node can miss a whole term',
  'transfer-timeout': 'The target is down',
};

export function keyMoment(id: string): RingMoment {
  const file = presetFile(id);
  const run = file && runScenarioFile(file, WITH_PROGRAMS);
  const scene = run?.beats.find(({ name }) => name === KEY_SCENES[id]);
  if (run === undefined || scene === undefined) throw new Error(`The preset ${id} has no scene "${KEY_SCENES[id]}".`);
  const { nodes, links } = runScenario(run.scenario, scene.frame, WITH_PROGRAMS).last;
  const isCut = cutOf(links);
  const apart = nodes.filter((node) => nodes.filter((other) => isCut(node.id, other.id)).length > nodes.length / 2);
  const others = nodes.filter((node) => !apart.includes(node));
  const ordered = others.toSpliced(Math.ceil(others.length / 2), 0, ...apart);
  return { nodes: ordered.map((node) => ({ role: roleOf(node), term: node.term })), apart: others.length === 0 ? 0 : apart.length };
}
