/**
 * Where the figures of "Inside etcd" stop. A scenario's scenes tell its own story, whereas a figure must show the subject of its section.
 * A figure that is not listed here stops at its scenario's scenes.
 */
import type { NodeId } from '#raft';
import type { LessonStep } from '#scenario';

/** The step, substep, view and subject that replace those of a scene. */
export type Staging = Partial<Pick<LessonStep, 'frame' | 'inside' | 'view' | 'points'>>;

export interface ChapterStop extends Staging {
  /** The English name of the scenario's scene that supplies the defaults. Progress is stored as that scene. */
  readonly scene: string;
  /** The id of a `# caption` in the chapter's text, which replaces the scene's words. */
  readonly caption?: string;
  /** A phone shows only the logs. */
  readonly isAboutLogs?: boolean;
}

/** Shows the first substep of this kind, or a later one. */
function inside(node: NodeId, kind: string, place: number = 1): Staging {
  return { view: { name: 'inside', target: node }, inside: { node, kind, place } };
}

const MESSAGES: Staging = { view: { name: 'cluster' }, points: ['messages'] };
const PROGRESS = { points: ['progress'], isAboutLogs: true } as const;

export const CHAPTER_STOPS: Readonly<Record<string, readonly ChapterStop[]>> = {
  'inside-write': [
    { scene: 'The leader receives a write', ...inside(3, 'propose'), caption: 'propose' },
    { scene: 'The leader receives a write', ...inside(3, 'ready'), caption: 'ready' },
    { scene: 'The leader persists the entry', ...inside(3, 'advance'), caption: 'advance' },
    { scene: 'A follower receives the entry', ...inside(1, 'arrive'), caption: 'step' },
    { scene: 'The follower syncs, then replies', ...inside(1, 'send') },
    { scene: 'The leader commits the entry', ...inside(3, 'apply'), caption: 'committed-entries' },
  ],
  'async-writes': [
    { scene: 'The leader’s disk slows down', frame: 196, ...inside(3, 'append'), caption: 'only-unstable' },
    { scene: 'Committed before the leader’s fsync', ...inside(3, 'commit'), caption: 'committed-unstable' },
    { scene: 'Committed before the leader’s fsync', frame: 312, ...inside(3, 'advance'), caption: 'stable' },
    { scene: 'Applied on every node', frame: 353, ...inside(3, 'advance'), caption: 'all-stable' },
  ],
  'inside-election': [
    { scene: 'Node 1 times out', ...inside(1, 'tick'), caption: 'tick' },
    { scene: 'Node 1 times out', ...inside(1, 'core'), caption: 'hup' },
    { scene: 'RequestVote is sent', ...inside(1, 'send'), caption: 'vote-sent' },
    { scene: 'Node 2 votes', ...inside(2, 'write') },
    { scene: 'Node 1 is elected', ...inside(1, 'core'), caption: 'leader-ticks' },
  ],
  'inside-raftexample': [
    { scene: 'A PUT before any election', ...inside(1, 'propose') },
    { scene: 'The next PUT gets no response', ...inside(1, 'propose') },
    { scene: 'A leader takes both', ...inside(1, 'append') },
    { scene: 'Writes reach the store', ...inside(1, 'apply') },
    { scene: 'DELETE removes node 3', ...inside(1, 'order'), caption: 'delete-member' },
  ],
  'etcd-pipeline': [
    { scene: 'Replies take the stream', ...inside(3, 'send') },
    { scene: 'No outgoing stream', ...inside(3, 'send') },
    { scene: 'A write takes the pipeline', ...inside(3, 'send') },
    { scene: 'Entries go on the stream', ...inside(2, 'send'), caption: 'leader-stream' },
  ],
  'one-connection': [
    { scene: 'A follower is down' },
    { scene: 'A large snapshot is sent', frame: 77, ...MESSAGES },
    { scene: 'The follower times out', ...MESSAGES, caption: 'heartbeats-queued' },
    { scene: 'The leader steps down', view: { name: 'cluster' } },
  ],
  'two-connections': [
    { scene: 'A follower is down' },
    { scene: 'A large snapshot is sent' },
    { scene: 'Heartbeats still arrive', frame: 93, caption: 'heartbeat-overtakes' },
    { scene: 'Installed' },
  ],
  unreachable: [
    { scene: 'A message is lost', ...PROGRESS, caption: 'replicate' },
    { scene: 'Reported as unreachable', ...PROGRESS },
    { scene: 'One probe at a time', ...PROGRESS, caption: 'probe-waits' },
    { scene: 'The follower replies', frame: 73, ...PROGRESS, caption: 'replicate-again' },
  ],
  'log-repair': [
    { scene: 'Conflicting logs', isAboutLogs: true },
    { scene: 'The consistency check', ...PROGRESS, caption: 'rejection' },
    { scene: 'The consistency check', frame: 171, ...PROGRESS, caption: 'hint' },
    { scene: 'The conflict is overwritten', ...PROGRESS, caption: 'match' },
  ],
  'flow-control': [
    { scene: 'Probe', ...PROGRESS },
    { scene: 'Replicate', ...PROGRESS, caption: 'window-half' },
    { scene: 'Replicate', frame: 37, ...PROGRESS, caption: 'window-fills' },
    { scene: 'The window is full', ...PROGRESS },
    { scene: 'Back to probe', ...PROGRESS },
    { scene: 'Snapshot', ...PROGRESS },
    { scene: 'Replicate again', frame: 70, ...PROGRESS, caption: 'after-snapshot' },
  ],
  'unit-disk': [
    { scene: 'Written, but not yet safe', caption: 'written' },
    { scene: 'The power fails' },
    { scene: 'First fsync, then the reply', points: ['messages'] },
  ],
  'inside-restart': [
    { scene: 'Power failure', ...inside(3, 'stop'), caption: 'power-failure' },
    { scene: 'Recovery from disk', ...inside(3, 'start'), caption: 'replay' },
    { scene: 'Recovery from disk', ...inside(3, 'apply'), caption: 'reapply' },
    { scene: 'Up to date', ...inside(3, 'apply', 2) },
  ],
  'flipped-bit': [
    { scene: 'A follower crashes' },
    { scene: 'One bit flips', caption: 'bit-flips' },
    { scene: 'The node refuses to start' },
    { scene: 'Two of three continue' },
  ],
  'inside-snapshot': [
    { scene: 'Too far behind', points: [{ entry: 8, at: 2 }], isAboutLogs: true, caption: 'catch-up' },
    { scene: 'The leader sends its snapshot', ...inside(2, 'send') },
    { scene: 'The snapshot arrives', ...inside(3, 'write') },
    { scene: 'Installed', ...inside(3, 'install') },
  ],
  'etcd-put': [
    { scene: 'A put becomes an entry', ...inside(3, 'send'), caption: 'put-waits' },
    { scene: 'A put becomes an entry', frame: 192, points: [{ entry: 9 }], caption: 'no-response' },
    { scene: 'OK means applied', ...inside(3, 'apply'), caption: 'applyc' },
    { scene: 'OK means applied', caption: 'put-answered' },
    { scene: 'The get returns the value' },
  ],
  'inside-read': [
    { scene: 'The follower asks the leader', ...inside(1, 'send') },
    { scene: 'The leader confirms its leadership', ...inside(3, 'send') },
    { scene: 'A majority responds', view: { name: 'cluster' } },
    { scene: 'The read is served', ...inside(1, 'answer') },
  ],
  'inside-membership': [
    { scene: 'The change is proposed', ...inside(3, 'order') },
    { scene: 'Saved, but not in effect', ...inside(3, 'flushed') },
    { scene: 'ApplyConfChange', ...inside(3, 'apply'), caption: 'apply-conf-change' },
    { scene: 'The new member applies it', ...inside(4, 'apply', 2) },
  ],
  'etcd-lease': [
    { scene: 'A key with a lease' },
    { scene: 'The leader crashes after 2 seconds', caption: 'ttl-unknown' },
    { scene: 'The new leader resets the TTL' },
    { scene: 'The key outlives its TTL' },
    { scene: 'The lease expires' },
  ],
  'two-regions': [
    { scene: 'One leader per region' },
    { scene: 'Each region has its own log', caption: 'own-logs' },
    { scene: 'One node, two replicas' },
    { scene: 'Both regions remain available' },
    { scene: 'Recovery from one log file', caption: 'shared-wal' },
    { scene: 'Both replicas catch up', caption: 'replicas-catch-up' },
  ],
  'region-epochs': [
    { scene: 'The region epoch', caption: 'epoch' },
    { scene: 'Between proposal and commit', points: [{ entry: 8 }, { entry: 9 }], isAboutLogs: true },
    { scene: 'Between proposal and commit', frame: 90, points: ['members', 'client', { entry: 9, at: 1 }], caption: 'epoch-refused' },
    { scene: 'EpochNotMatch, then a retry' },
  ],
  'region-asleep': [
    { scene: 'Idle heartbeats', frame: 167 },
    { scene: 'The regions hibernate' },
    { scene: 'No election' },
    { scene: 'A request wakes one follower' },
    { scene: 'Both followers are awake' },
  ],
};
