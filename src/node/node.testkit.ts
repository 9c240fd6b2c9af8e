/** Configuration and inputs for tests of node 1 in a cluster of three. */
import { type Entry, type Message, type MessageType, message } from '#raft';
import type { NodeConfig, NodeInput } from './protocol.ts';

export const CONFIG: NodeConfig = {
  id: 1,
  initial: { voters: [1, 2, 3], votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false },
  electionTick: 10,
  heartbeatTick: 2,
  preVote: false,
  checkQuorum: false,
  leaseReads: false,
  asyncStorageWrites: false,
  maxSizePerMsg: 1_024,
  maxInflightMsgs: 8,
  maxUncommittedSize: 65_536,
  disableProposalForwarding: false,
  stepDownOnRemoval: true,
  snapshotEvery: 0,
  catchUpEntries: 2,
  segmentBytes: 4_096,
  brokenRules: [],
};
export const START: NodeInput = { type: 'start', ticks: 0, seed: 1, electionTimeout: 10 };
export const POWER_CUT: NodeInput = { type: 'crash', ticks: 0, survive: { keep: 0, tornBytes: 0 } };

export const from2 = (type: MessageType, fields: Partial<Message>): NodeInput => ({
  type: 'message',
  ticks: 0,
  message: message(type, { from: 2, to: 1, ...fields }),
});
export const entry = (term: number, index: number): Entry => ({
  type: 'EntryNormal',
  term,
  index,
  data: new TextEncoder().encode(`e${index}`),
  typeSet: false,
});
export const append = (term: number, index: number, commit = 0): NodeInput =>
  from2('MsgApp', { term, logTerm: 0, index: index - 1, entries: [entry(term, index)], commit });
export const put = (call: number): NodeInput => ({
  type: 'request',
  ticks: 0,
  request: { call, client: 1, seq: call, op: { type: 'put', key: 'x', value: `${call}` } },
});
