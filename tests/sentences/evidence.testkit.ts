/** The facts of a run, found by scanning its frames. It shares no analysis with the summaries whose claims it checks. */
import { decodeRequest } from '#node';
import { changesIn, entriesOf, followsRaft } from '#sim';

export const leads = ({ health, state }) => health === 'up' && state === 'StateLeader';
export const runs = ({ health, paused }) => health === 'up' && !paused;
export const lastEntryOf = ({ log }) => entriesOf(log).at(-1) ?? log.snapshot;
export const entryOn = ({ log }, index) => entriesOf(log).find((entry) => entry.index === index);
export const requestIn = ({ type, data }) => (type === 'EntryNormal' && data ? decodeRequest(data) : undefined);
export const isSame = (a, b) => a?.index === b.index && a.term === b.term && `${a.data}` === `${b.data}`;
/** A snapshot counts, because it holds every committed entry up to its index. */
export const hasCommitted = (node, entry) => node.log.snapshot.index >= entry.index || isSame(entryOn(node, entry.index), entry);

const changesKey = (changes) => changes?.map(({ type, nodeId }) => `${type} ${nodeId}`).join();

function kindOf(command) {
  if (command.type === 'request') return { type: command.op.type === 'get' ? 'read' : 'write', op: command.op };
  if (command.type === 'conf-change') return { type: 'change', changes: command.changes };
  return command.type === 'transfer-leader' ? { type: 'transfer', to: command.to } : undefined;
}

/** The steps after `from`, up to `to`, are the range of the claims. All lists cover the run from its start. */
export class Evidence {
  /** `{ node, term, won, ended }` */
  leaders = [];
  /** `{ node, term, step, isPreVote, startedBy }`, where `startedBy` is the sender of TimeoutNow. */
  campaigns = [];
  /** `{ entry, step, node, byLeader }`, each time that a node's commit index passes an entry. */
  commits = [];
  /** `{ step, node, fact }` */
  facts = [];
  /** The latest state of each call. */
  calls = new Map();
  /** The user's commands that had an effect, as `{ step, command }`. */
  commands = [];
  requests = [];
  /** The flights that have been lost, each with the `step` that first shows it so. */
  losses = [];
  /** The requests that the caption names. Some claims refer to one of these without naming it. */
  named = [];
  #lostIds = new Set();

  constructor(run, from, to) {
    Object.assign(this, { run, from, to, setup: run.setup(), frames: Array.from({ length: to + 1 }, (_, step) => run.frame(step)) });
    this.last = this.frames[to];
    for (const frame of this.frames.slice(1)) this.#read(this.frames[frame.number - 1], frame);
  }

  #read(previous, frame) {
    const { event, number: step } = frame;
    if (frame.calls !== previous.calls) for (const call of frame.calls) this.calls.set(call.call, call);
    for (const fact of frame.facts) this.facts.push({ step, node: event.node, fact });
    for (const flight of frame.flights.filter(({ status, id }) => status === 'lost' && !this.#lostIds.has(id))) {
      this.#lostIds.add(flight.id);
      this.losses.push({ ...flight, step });
    }
    if (event.type === 'command' && event.by === undefined) this.#readCommand(frame);
    for (const after of frame.nodes) {
      const before = previous.nodes[after.id - 1] ?? after;
      if (before === after) continue;
      this.#readRole(frame, before, after);
      if (after.commit <= before.commit) continue;
      const byLeader = leads(after) || (leads(before) && before.term === after.term);
      const known = [
        ...entriesOf(after.log),
        ...entriesOf(before.log).filter(({ index }) => byLeader && index <= after.log.snapshot.index),
      ];
      const passed = known.filter(({ index }) => index > before.commit && index <= after.commit);
      for (const entry of passed) this.commits.push({ entry, step, node: after.id, byLeader });
    }
  }

  #readCommand({ event: { command, note }, number: step, calls }) {
    if (note === undefined) this.commands.push({ step, command });
    const kind = kindOf(command);
    if (kind === undefined) return;
    const call = calls.find(({ askedIn }) => askedIn === step)?.call;
    const [change, another] = command.changes ?? [];
    const voters = this.node(command.node, step - 1)?.conf.voters ?? [];
    const isDemotion = change?.type === 'ConfChangeAddLearnerNode' && another === undefined && voters.includes(change.nodeId);
    this.requests.push({ step, node: command.node, kind, isDemotion, call, note });
  }

  #readRole({ number: step, event, facts }, before, after) {
    const { id: node, term } = after;
    const open = this.leaders.find((leader) => leader.node === node && leader.ended === undefined);
    const stays = open?.term === term && leads(after);
    if (open && !stays) open.ended = step;
    if (leads(after) && !stays) this.leaders.push({ node, term, won: step });
    const message = event.flight?.message;
    const startedBy = message?.type === 'MsgTimeoutNow' ? message.from : undefined;
    if (after.state === 'StateCandidate' && (term > before.term || before.state !== after.state))
      this.campaigns.push({ node, term, step, isPreVote: false, startedBy });
    if (facts.some(({ type }) => type === 'BecamePreCandidate')) this.campaigns.push({ node, term, step, isPreVote: true });
  }

  node(id, step = this.to) {
    return this.frames[step].nodes[id - 1];
  }

  /** The nodes that lead at the end, by descending term. */
  get leading() {
    return this.last.nodes.filter(leads).sort((a, b) => b.term - a.term);
  }

  /** The running leader of the highest term. */
  get leader() {
    return this.leading.find(runs);
  }

  get leadersInRange() {
    return this.leaders.filter(({ ended }) => ended === undefined || ended > this.from);
  }

  /** A forecast may stand only where Raft's own rules hold. */
  get allowsForecast() {
    return followsRaft(this.setup) && this.last.violations.length === 0;
  }

  hasWon(node, term) {
    return this.leaders.some((leader) => leader.node === node && leader.term === term);
  }

  factsOf(...types) {
    return this.facts.filter(({ fact }) => types.includes(fact.type));
  }

  /** raftexample's writes and membership changes have no call, so their content identifies them. */
  isEntryOf({ kind, call, note }, entry) {
    if (note !== undefined) return false;
    if (kind.type === 'change') return changesKey(changesIn(entry)) === changesKey(kind.changes);
    const found = requestIn(entry);
    return call === undefined ? found?.op.key === kind.op?.key && found?.op.value === kind.op?.value : found?.call === call;
  }

  /** The commits of the request's entries by leaders. A single voter can commit and compact an entry in one event. */
  commitsOf(request) {
    const applied = this.factsOf('Applied').filter(({ step, node, fact }) => fact.call === request.call && leads(this.node(node, step)));
    return [
      ...this.commits.filter(({ entry, step, byLeader }) => byLeader && step >= request.step && this.isEntryOf(request, entry)),
      ...applied,
    ];
  }

  holdersOf(request, step = this.to) {
    return this.frames[step].nodes.filter(({ log }) => entriesOf(log).some((entry) => this.isEntryOf(request, entry))).map(({ id }) => id);
  }

  wasEverStored(request) {
    return this.frames.slice(request.step).some(({ number }) => this.holdersOf(request, number).length > 0);
  }

  /** Returns the request that a claim names. */
  request({ frame }) {
    return this.requests.find(({ step }) => step === frame);
  }

  callOf(request) {
    return this.calls.get(request.call);
  }

  /** Returns true if, by the time of the read's response, a node had applied a later entry and held another value for the key. */
  isStale({ op, result, endedAt }) {
    const hasNewerValue = ({ health, applied, pairs }) =>
      health === 'up' && applied > result.index && (pairs.get(op.key) ?? null) !== result.value;
    return this.frames.some(({ time, nodes }) => time <= endedAt && nodes.some(hasNewerValue));
  }

  willRetry(request) {
    const call = this.callOf(request);
    return call?.status === 'pending' && call.attempts <= this.setup.clientRetries;
  }

  /** Returns true if the node won a term while it lacked the committed request. */
  wonWithout(id, request) {
    const [commit] = this.commitsOf(request);
    const lacks = ({ node, won }) => node === id && won > commit.step && !this.holdersOf(request, won).includes(id);
    return commit !== undefined && this.leaders.some(lacks);
  }

  /** Returns true if a copy of the committed request has disappeared, and the latest leader does not have it. */
  isLost(request) {
    const [commit] = this.commitsOf(request);
    if (commit?.entry === undefined || this.holdersOf(request).includes(this.leading[0]?.id)) return false;
    const dropsIt = ({ number, event: { node } }) =>
      node > 0 &&
      isSame(entryOn(this.node(node, number - 1), commit.entry.index), commit.entry) &&
      !hasCommitted(this.node(node, number), commit.entry);
    return this.frames.slice(commit.step + 1).some(dropsIt);
  }

  /** Returns false if an entry that a leader has committed is in no log and no snapshot. */
  keepsCommits() {
    return this.commits.every(({ entry, byLeader }) => !byLeader || this.last.nodes.some((node) => hasCommitted(node, entry)));
  }
}
