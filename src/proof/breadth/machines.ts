/**
 * The states of single nodes in a breadth-first search, and the transitions between them. A state remembers the choices that led to it. To
 * try a new choice, a real node is started and those choices are replayed. The result is cached, so each pair of a node's state and a
 * choice is computed once, however many states of the cluster contain it.
 *
 * The monitors of `sim` check each node on its own. Until something is violated, they need only the node's state before and after an event,
 * because a node relies on a term, or sends a vote, only once that is on its disk. The properties that involve several nodes are passed on
 * as claims.
 */
import type { NodeInput } from '#node';
import type { Message, NodeId } from '#raft';
import type { ClusterSetup, NodeView } from '#sim';
import type { Belief, Claim } from './claims.ts';
import { addTo, type Fingerprints, fingerprintsOf, type Renaming, subtractFrom } from './fingerprints.ts';
import { CRASH, ReplayedNode, START } from './replayed-node.ts';
import { machineText, messageText } from './text.ts';

/** One thing that the search can make happen at a node, such as the arrival of a message. Equal choices are the same object. */
export interface Choice {
  readonly number: number;
  readonly node: NodeId;
  readonly type: 'arrive' | 'campaign' | 'request' | 'crash';
  readonly inputs: readonly NodeInput[];
  /** The fingerprints of the arriving message. They are all zero for any other type of choice. */
  readonly fingerprints: Fingerprints;
}

/** One state of one node. */
export interface MachineState {
  readonly number: number;
  readonly view: NodeView;
  readonly fingerprints: Fingerprints;
  /** The state and the choice that first led here. It is undefined for a node that has only started. */
  readonly cause: { readonly before: MachineState; readonly choice: Choice } | undefined;
  /** The transitions computed so far, by the number of the choice. */
  readonly transitions: Map<number, NodeTransition>;
}

/** The result of a choice, after the node's disk has finished all its work. */
export interface NodeTransition {
  readonly to: MachineState;
  /** The messages that the node has sent, as the numbers of the choices that deliver them. */
  readonly sent: readonly number[];
  /** The amount by which the node and the messages in flight change the fingerprints of the cluster's state. */
  readonly change: Fingerprints;
  /** A number that identifies `claims`, or 0 if there are none. */
  readonly claimsNumber: number;
  readonly claims: readonly Claim[];
  readonly beliefs: readonly Belief[];
  /** True if the node has violated a property on its own. */
  readonly broken: boolean;
}

export class Machines {
  /** Every choice that has occurred, indexed by its number. */
  readonly choices: Choice[] = [];
  /** Every state that has occurred, indexed by its number. */
  readonly states: MachineState[] = [];
  readonly #setup: ClusterSetup;
  readonly #renamings: readonly Renaming[];
  readonly #identity: Renaming;
  readonly #noFingerprints: Fingerprints;
  readonly #byText = new Map<string, MachineState>();
  readonly #choicesByText = new Map<string, Choice>();
  #claimSetCount = 0;

  constructor(setup: ClusterSetup, renamings: readonly Renaming[]) {
    this.#setup = setup;
    this.#renamings = renamings;
    this.#identity = renamings[0] as Renaming;
    this.#noFingerprints = new Int32Array(2 * renamings.length);
  }

  started(node: NodeId): MachineState {
    const replayed = new ReplayedNode(this.#setup, node);
    replayed.run(START);
    return this.#stateOf(replayed, undefined);
  }

  arrival(message: Message): Choice {
    const text = messageText(message, this.#identity);
    const known = this.#choicesByText.get(text);
    if (known !== undefined) return known;
    const fingerprints = fingerprintsOf(this.#renamings, (renaming) => messageText(message, renaming));
    return this.#addChoice(text, { node: message.to, type: 'arrive', inputs: [{ type: 'message', ticks: 0, message }], fingerprints });
  }

  campaign(node: NodeId): Choice {
    const text = `campaign ${node}`;
    const inputs: readonly NodeInput[] = [{ type: 'admin', ticks: 0, op: { type: 'campaign' } }];
    return this.#choicesByText.get(text) ?? this.#addChoice(text, { node, type: 'campaign', inputs, fingerprints: this.#noFingerprints });
  }

  /** Returns the choice in which the node loses whatever is not on its disk, and restarts. */
  crash(node: NodeId): Choice {
    const text = `crash ${node}`;
    return (
      this.#choicesByText.get(text) ??
      this.#addChoice(text, { node, type: 'crash', inputs: [CRASH, START], fingerprints: this.#noFingerprints })
    );
  }

  /** Returns the choice of a client's write. It is the `call`-th request of the behaviour, and the `seq`-th one at this node. */
  request(node: NodeId, call: number, seq: number): Choice {
    const text = `request ${node} ${call} ${seq}`;
    const request = { call, client: node, seq, op: { type: 'put', key: 'x', value: `${call}` } } as const;
    return (
      this.#choicesByText.get(text) ??
      this.#addChoice(text, { node, type: 'request', inputs: [{ type: 'request', ticks: 0, request }], fingerprints: this.#noFingerprints })
    );
  }

  transition(before: MachineState, choice: Choice): NodeTransition {
    const known = before.transitions.get(choice.number);
    if (known !== undefined) return known;
    const replayed = this.#replayTo(before);
    for (const input of choice.inputs) replayed.run(input);
    const { claims, beliefs, broken } = replayed;
    const to = this.#stateOf(replayed, { before, choice });
    const sent = replayed.sent.map((message) => this.arrival(message));
    const change = to.fingerprints.slice();
    subtractFrom(change, before.fingerprints);
    subtractFrom(change, choice.fingerprints);
    for (const { fingerprints } of sent) addTo(change, fingerprints);
    const claimsNumber = claims.length === 0 ? 0 : ++this.#claimSetCount;
    const transition = { to, sent: sent.map((each) => each.number), change, claimsNumber, claims, beliefs, broken };
    before.transitions.set(choice.number, transition);
    return transition;
  }

  #addChoice(text: string, choice: Omit<Choice, 'number'>): Choice {
    const numbered = { ...choice, number: this.choices.length };
    this.choices.push(numbered);
    this.#choicesByText.set(text, numbered);
    return numbered;
  }

  /** Starts a new node and brings it into `state`. The node records only what happens afterwards. */
  #replayTo(state: MachineState): ReplayedNode {
    const inputs: NodeInput[] = [];
    for (let cause = state.cause; cause !== undefined; cause = cause.before.cause) inputs.unshift(...cause.choice.inputs);
    const replayed = new ReplayedNode(this.#setup, state.view.id);
    for (const input of [START, ...inputs]) replayed.run(input);
    replayed.startRecording();
    return replayed;
  }

  #stateOf(replayed: ReplayedNode, cause: MachineState['cause']): MachineState {
    const { view } = replayed;
    const { process, afterCrash } = replayed.end();
    const textOf = (renaming: Renaming) => `${renaming[view.id]} ${machineText(process, afterCrash, renaming)}`;
    const text = textOf(this.#identity);
    const known = this.#byText.get(text);
    if (known !== undefined) return known;
    const fingerprints = fingerprintsOf(this.#renamings, textOf);
    const state = { number: this.states.length, view, fingerprints, cause, transitions: new Map() };
    this.states.push(state);
    this.#byText.set(text, state);
    return state;
  }
}
