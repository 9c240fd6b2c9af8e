/** Records the faults in force. */
import type { NodeId } from '#raft';
import { type ClusterSetup, type Frame, type FrameNumber, type LinkView, lastAtMost } from '#sim';
import { LINK_FAULT_NAMES, type LinkFault, linkFaultsOf } from '../faults/link-faults.ts';
import { type MachineState, nodeFaultsOf, type ProcessState } from '../faults/node-faults.ts';
import { groupsOf } from '../network/partition.ts';
import { cutOf } from '../network/reach.ts';
import type { Fault, FaultKind, Way } from './facts.ts';

export class Faults {
  readonly #setup: ClusterSetup;
  /** Ascending by frame, from frame 0. */
  readonly #versions: { readonly frame: FrameNumber; readonly faults: readonly Fault[] }[] = [];

  constructor(setup: ClusterSetup) {
    this.#setup = setup;
  }

  /** Takes the first frame, and each one in which a fault can have begun or ended. */
  add(frame: Frame): void {
    const earlier = new Map((this.#versions.at(-1)?.faults ?? []).map((fault) => [JSON.stringify({ ...fault, frame: undefined }), fault]));
    const kinds = [...nodeFaults(frame, this.#setup), ...linkFaults(frame, this.#setup)];
    this.#versions.push({
      frame: frame.number,
      faults: kinds.map((kind) => earlier.get(JSON.stringify(kind)) ?? { ...kind, frame: frame.number }),
    });
  }

  at(frame: FrameNumber): readonly Fault[] {
    const versions = this.#versions;
    return versions[lastAtMost(versions.length, (position) => versions[position]?.frame ?? 0, frame)]?.faults ?? [];
  }
}

function nodeFaults({ nodes }: Frame, setup: ClusterSetup): readonly FaultKind[] {
  const nodesByState = new Map<ProcessState | MachineState, readonly NodeId[]>();
  for (const node of nodes) {
    for (const { state } of nodeFaultsOf(node, setup)) nodesByState.set(state, [...(nodesByState.get(state) ?? []), node.id]);
  }
  return [...nodesByState].map(([type, ids]) => ({ type, nodes: ids }));
}

function linkFaults({ nodes, links }: Frame, setup: ClusterSetup): readonly FaultKind[] {
  const isCut = cutOf(links);
  const groups = groupsOf(nodes.length, links);
  const sides = new Map(groups.flatMap((group) => group.map((id) => [id, group] as const)));
  const crosses = ({ from, to }: LinkView): boolean => sides.get(from) !== sides.get(to);
  const isPartition = groups.length > 1 && links.every((link) => !link.cut || !crosses(link) || isCut(link.to, link.from));
  // A cut hides the other faults of its link, and a partition stands for its cuts.
  const listedFaults = (link: LinkView): readonly LinkFault[] => {
    if (!link.cut) return linkFaultsOf(link, setup);
    return isPartition && crosses(link) ? [] : ['cut'];
  };
  const listed = links.map((link) => ({ way: [link.from, link.to] as Way, faults: listedFaults(link) }));
  const onLinks = LINK_FAULT_NAMES.map((type) => ({
    type,
    ways: listed.filter(({ faults }) => faults.includes(type)).map(({ way }) => way),
  }));
  return [
    ...(isPartition ? [{ type: 'partition', groups } as const] : []),
    ...onLinks.filter(({ ways }) => ways.length > 0),
    ...(setup.loss > 0 && links.every(({ loss }) => loss > 0) ? [{ type: 'loss', ways: [] } as const] : []),
  ];
}
