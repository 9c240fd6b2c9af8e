/** Chooses the node that a scene's view shows. */
import { NONE } from '#raft';
import { type Frame, nodeOf } from '#sim';
import { isNodeView, type StageView } from '../stage-view.ts';
import type { RefResolver } from './command.ts';
import { giveUp } from './run-state.ts';
import type { ViewStep } from './view.ts';

export function resolveView({ name, target }: ViewStep, resolver: RefResolver): StageView {
  if (target === undefined) return { name };
  if (typeof target === 'number') return { name, target };
  const node = resolver.node(target);
  return nodeOf(resolver.frame().nodes, node) === undefined ? giveUp('no-machine', `${node}`) : { name, target: node };
}

/** Without a node, the Inside and Disk views show the node of the scene's event. */
export function sceneView(view: StageView | undefined, { event }: Frame): StageView | undefined {
  if (view === undefined || !isNodeView(view.name) || view.target !== undefined) return view;
  return { name: view.name, target: (event.type === 'origin' ? NONE : event.node) || 1 };
}
