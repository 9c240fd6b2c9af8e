/** English: the narration of manual mode. Its controls are in views.ts. */
import type { Index, NodeId } from '#raft';
import { ref } from '../names.ts';

export const MANUAL_EN = {
  switched: (isOn: boolean): string => (isOn ? 'Manual mode: you choose the next event.' : 'Time runs again.'),
  switchedSo: (isOn: boolean): string =>
    isOn
      ? 'Every message waits until you deliver or drop it, and no timer fires by itself.'
      : 'Waiting messages continue, and each timer has the time that it had left.',
  timeout: (node: NodeId): string => `${ref.Node(node)}’s clock skips to its next timeout.`,
  timeoutSo: 'The other clocks stand still.',
  noTimer: 'It has no timer running, so nothing happens.',
  deliverAll: 'All waiting messages are delivered, oldest first.',
  deliverAllSo: 'Their replies are delivered too, until no message is left.',
  dropAll: (count: number): string => (count === 1 ? 'The waiting message is lost.' : `The ${count} waiting messages are lost.`),
  dropAllSo: 'Raft retries when a timer fires, and in manual mode you decide when that happens.',
  nothingWaits: 'No message is ready for delivery.',
  atLimit: (deliveries: number, timers: number): string =>
    `The command has stopped at its limit of ${deliveries} deliveries or ${timers} timer events. Give it again to continue.`,
  stoppedClock: 'In manual mode its clock is stopped until you choose Time out.',
  stoppedLease: 'Its clock is stopped in manual mode, so leader stickiness makes it ignore candidates until you time it out too.',
  /** The headlines of a replayed log repair. */
  rejectsMissing: (node: NodeId, index: Index) => `${ref.Node(node)} rejects AppendEntries: no entry ${index}`,
  rejectsConflicting: (node: NodeId, index: Index) => `${ref.Node(node)} rejects AppendEntries: entry ${index} differs`,
  overwritesRange: (node: NodeId, first: Index, last: Index) => `${ref.Node(node)} overwrites its entries ${first} to ${last}`,
  next: {
    elect: 'No messages are waiting. Select a node and press Time out.',
    lead: 'No messages are waiting. Write a value, or select a node and press Heartbeat or Time out.',
    resume: 'The remaining messages wait until their paused receiver resumes.',
    restart: 'No messages are waiting. Restart or resume a node.',
  },
};
