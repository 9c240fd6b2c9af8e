/** The order of the second course, "Inside etcd". Its runs are presets, and its exercises are the lessons on etcd's Raft. */
import type { Activity, Chapter, Explanation } from '../chapters/chapters.ts';

/** In pixels. These runs use views that need more room than the ring and the logs. */
const STAGE_HEIGHT = 440;

const section = (id: string): Explanation => ({ kind: 'explanation', id });
const scenario = (id: string): Activity => ({ kind: 'lessons', id, stageHeight: STAGE_HEIGHT });
const exercise = (id: string): Activity => ({ kind: 'lessons', id, isExercise: true });

/** Earlier releases had this chapter in the first course. */
export const DISK_CHAPTER: Chapter = {
  id: 'disk',
  picture: { run: 'unit-disk', scene: 'The power fails' },
  parts: [section('fsync'), scenario('unit-disk')],
  misconceptions: [],
};

export const ETCD_CHAPTERS: readonly Chapter[] = [
  {
    id: 'library',
    picture: { run: 'inside-election', scene: 'Node 1 is elected' },
    parts: [
      section('ready'),
      scenario('inside-write'),
      exercise('12-a-put-in-etcd'),
      section('unstable'),
      scenario('async-writes'),
      exercise('12b-inside-a-write'),
      section('tick'),
      scenario('inside-election'),
      exercise('12d-inside-an-election'),
      section('node-loop'),
      { ...section('raftpb'), linksToSourceIndex: true },
      section('differences'),
      exercise('13-the-paper-and-etcd'),
      exercise('13b-the-same-story-in-etcd'),
      exercise('08-returner'),
      exercise('08b-prevote'),
    ],
    misconceptions: [],
  },
  {
    id: 'transport',
    picture: { run: 'two-connections', scene: 'A follower is down' },
    parts: [
      section('raftexample'),
      scenario('inside-raftexample'),
      section('streams'),
      scenario('etcd-pipeline'),
      section('snapshot-connection'),
      scenario('one-connection'),
      scenario('two-connections'),
    ],
    misconceptions: [],
  },
  {
    id: 'progress',
    picture: { run: 'flow-control', scene: 'The window is full' },
    parts: [
      { ...section('progress-states'), hasProgressDiagram: true },
      scenario('unreachable'),
      section('reject-hint'),
      scenario('log-repair'),
      section('inflights'),
      scenario('flow-control'),
    ],
    misconceptions: [],
  },
  DISK_CHAPTER,
  {
    id: 'recovery',
    picture: { run: 'inside-snapshot', scene: 'Too far behind' },
    parts: [
      section('wal-replay'),
      scenario('inside-restart'),
      exercise('12f-inside-a-restart'),
      section('torn-write'),
      scenario('torn-entry'),
      scenario('flipped-bit'),
      section('etcd-snapshots'),
      scenario('inside-snapshot'),
      exercise('12e-inside-a-snapshot'),
      exercise('12g-snapshot-after-snapshot'),
    ],
    misconceptions: [],
  },
  {
    id: 'server',
    picture: { run: 'inside-membership', scene: 'ApplyConfChange' },
    parts: [
      section('put'),
      scenario('etcd-put'),
      section('etcd-reads'),
      scenario('inside-read'),
      exercise('12c-inside-a-read'),
      exercise('11b-lease'),
      section('conf-change'),
      scenario('inside-membership'),
      section('revisions'),
      scenario('etcd-watch'),
      section('leases'),
      scenario('etcd-lease'),
      section('bootstrap'),
    ],
    misconceptions: [],
  },
  {
    id: 'regions',
    picture: { run: 'two-regions', scene: 'Each region has its own log' },
    parts: [
      section('multi-raft'),
      scenario('two-regions'),
      section('region-splits'),
      scenario('region-epochs'),
      section('hibernation'),
      scenario('region-asleep'),
      section('placement'),
    ],
    misconceptions: [],
  },
];
