/** English: the narration of manual mode. Its controls are in views.ts. */
import type { NodeId } from '#raft';
import { ref } from '../names.ts';

export const MANUAL_EN = {
  switched: (isOn: boolean): string => (isOn ? 'Manual mode: you choose the next event.' : 'Time runs again.'),
  switchedSo: (isOn: boolean): string =>
    isOn
      ? 'Every message waits until you deliver or drop it, and no timer fires by itself.'
      : 'Waiting messages continue, and each timer has the time that it had left.',
  timeout: (node: NodeId): string => `${ref.Node(node)}’s clock runs to its next timeout.`,
  timeoutSo: 'The other clocks stand still.',
  noTimer: 'It has no timer running, so nothing happens.',
  deliverAll: 'All waiting messages are delivered, oldest first.',
  deliverAllSo: 'So are their replies, until no message is left.',
  dropAll: (count: number): string => (count === 1 ? 'The waiting message is lost.' : `The ${count} waiting messages are lost.`),
  dropAllSo: 'Raft relies on timers to send again, and those wait for you.',
  nothingWaits: 'No message can be chosen.',
  atLimit: (deliveries: number, timers: number): string =>
    `The command has stopped at its limit of ${deliveries} deliveries or ${timers} timer events. Give it again to continue.`,
  stoppedClock: 'In manual mode its clock is stopped until you choose Time out.',
  stoppedLease: 'Its clock is stopped in manual mode, so with CheckQuorum it ignores candidates until you time it out too.',
  next: {
    elect: 'Nothing waits. Choose a node, then Time out.',
    lead: 'Nothing waits. Write a value, or choose a node for Heartbeat or Time out.',
    resume: 'The remaining messages wait until their paused receiver resumes.',
    restart: 'Nothing waits. Restart or resume a node.',
  },
};
