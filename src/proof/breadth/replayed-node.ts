/**
 * A single node that runs outside a cluster, from its first start on. Its disk finishes all work at once, and the monitors of `sim` check
 * it.
 */
import { LocalHost, type NodeInput, type NodeOutput } from '#node';
import { assert, type Message, type NodeId } from '#raft';
import { type ClusterSetup, foldNode, Machine, Monitors, type NodeView, nodeConfig, type PropertyName } from '#sim';
import { type Belief, beliefsOf, type Claim, claimsOf } from './claims.ts';

export const START: NodeInput = { type: 'start', ticks: 0, seed: 1, electionTimeout: 0 };
export const CRASH: NodeInput = { type: 'crash', ticks: 0, survive: { keep: 0, tornBytes: 0 } };

const IDLE = { flushDue: 0, saving: false };

/** The properties that the monitors cannot judge on a single node. The search checks them with the node's claims instead. */
const CROSS_NODE_PROPERTIES: ReadonlySet<PropertyName> = new Set(['durable-quorum', 'elected-by-quorum']);

export class ReplayedNode {
  view: NodeView;
  /** The messages, claims and beliefs since `startRecording`. */
  readonly sent: Message[] = [];
  readonly claims: Claim[] = [];
  readonly beliefs: Belief[] = [];
  /** True if the node has violated a property on its own since `startRecording`. */
  broken = false;
  #isRecording = false;
  readonly #host: LocalHost;
  readonly #monitors: Monitors;

  constructor(setup: ClusterSetup, node: NodeId) {
    const config = nodeConfig(setup, node);
    this.#host = new LocalHost(config);
    this.view = new Machine(setup, 1, config).view;
    this.#monitors = new Monitors(setup, (id) => (id === node ? this.view : undefined));
  }

  /** Handles an input, and then all the disk work that follows from it. */
  run(input: NodeInput): void {
    const due = [input];
    for (let next = due.shift(); next !== undefined; next = due.shift()) {
      for (const { thread, id } of this.#handle(next).work) due.push({ type: 'stored', ticks: 0, thread, id });
    }
  }

  startRecording(): void {
    this.#isRecording = true;
  }

  /** Crashes the node. Returns its process as it was before the crash, and the state that the crash has left. */
  end(): { readonly process: unknown; readonly afterCrash: NodeOutput['node'] } {
    const process: unknown = Reflect.get(Reflect.get(this.#host, 'node'), 'process');
    assert((process !== undefined) === (this.view.health === 'up'), 'a machine that is up has a process');
    return { process, afterCrash: this.#host.handle(CRASH).node };
  }

  #handle(input: NodeInput): NodeOutput {
    const output = this.#host.handle(input);
    const before = this.view;
    const after = foldNode(before, output.node, 0, before.incarnation + (input.type === 'start' ? 1 : 0), IDLE);
    this.view = after;
    const findings = this.#monitors.check(before, after, input, output);
    if (!this.#isRecording) return output;
    this.sent.push(...output.messages);
    this.claims.push(...claimsOf(before, after, output));
    this.beliefs.push(...beliefsOf(before, after));
    if (findings.some(({ property }) => !CROSS_NODE_PROPERTIES.has(property))) this.broken = true;
    return output;
  }
}
