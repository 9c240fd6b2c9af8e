/**
 * The machines of a breadth-first search, each remembered by what it was asked: real machines, run again from their first start when one of them is asked something that it was not asked
 * before in that state. What then comes of it is kept, so each state of one machine answers each choice once, in however many states of the cluster it occurs.
 *
 * The monitors of `sim` watch each machine by itself. What they say of one machine needs, in a behaviour in which nothing is broken yet, no more than its state before and after: a term
 * is only bound, and a vote only said, once it is on the disk. What is between machines is handed on as claims.
 */
import type { NodeInput } from '#node';
import type { Message, NodeId } from '#raft';
import type { ClusterSetup, NodeView } from '#sim';
import type { Belief, Claim } from './claims.ts';
import { addTo, type Fingerprints, fingerprintsOf, type Renaming, subtractFrom } from './fingerprints.ts';
import { CRASH, ReplayedNode, START } from './replayed-node.ts';
import { machineText, messageText } from './text.ts';

/** Something that may be chosen, for one machine; a message's arrival among them. Equal questions are one object. */
export interface Choice {
  readonly number: number;
  readonly node: NodeId;
  readonly type: 'arrive' | 'campaign' | 'request' | 'crash';
  readonly inputs: readonly NodeInput[];
  /** Of the message that arrives; of other choices none: zeros. */
  readonly fingerprints: Fingerprints;
}

/** One machine in one state. */
export interface MachineState {
  readonly number: number;
  readonly view: NodeView;
  readonly fingerprints: Fingerprints;
  /** How it came to be so: undefined = it has only started. */
  readonly cause: { readonly before: MachineState; readonly choice: Choice } | undefined;
  /** By the choice's number. */
  readonly transitions: Map<number, NodeTransition>;
}

/** What comes of a choice, once the disk has done what it was given. */
export interface NodeTransition {
  readonly to: MachineState;
  /** Numbers of the arrivals of what was sent. */
  readonly sent: readonly number[];
  /** From the fingerprints of a state to those of the next. */
  readonly change: Fingerprints;
  /** Of `claims`; 0: there are none. */
  readonly claimsNumber: number;
  readonly claims: readonly Claim[];
  readonly beliefs: readonly Belief[];
  /** The machine breaks a property by itself. */
  readonly broken: boolean;
}

export class Machines {
  /** By number. */
  readonly choices: Choice[] = [];
  /** All that have occurred, by number. */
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

  /** It loses what is not on its disk, and starts again. */
  crash(node: NodeId): Choice {
    const text = `crash ${node}`;
    return (
      this.#choicesByText.get(text) ??
      this.#addChoice(text, { node, type: 'crash', inputs: [CRASH, START], fingerprints: this.#noFingerprints })
    );
  }

  /** The request number `call` of all, and number `seq` of those asked here. */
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
    const answer = { to, sent: sent.map((each) => each.number), change, claimsNumber, claims, beliefs, broken };
    before.transitions.set(choice.number, answer);
    return answer;
  }

  #addChoice(text: string, choice: Omit<Choice, 'number'>): Choice {
    const asked = { ...choice, number: this.choices.length };
    this.choices.push(asked);
    this.#choicesByText.set(text, asked);
    return asked;
  }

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
