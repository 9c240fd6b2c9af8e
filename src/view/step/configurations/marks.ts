/** Shows which configuration each node uses, while they differ or a change is under way. */

import type { ConfState } from '#raft';
import { hasChangeAfter, leaderOf, type NodeView, nodeOf, roleOf } from '#sim';
import { fitting, jointLines, memberWordings } from '../../log/contents.ts';
import type { Catalogue } from '../../text/catalogue.ts';
import { type Mark, note, tag } from '../mark.ts';
import { pointsAt } from '../run.ts';
import type { MarkContext } from '../topic.ts';

/** The letters that the column has room for. */
const LETTERS = 9;

export function configurationMarks({ frame, event, scene, setup }: MarkContext): readonly Mark[] {
  const running = frame.nodes.filter(({ health }) => health === 'up');
  const [first] = running;
  if (first === undefined || setup.logs !== undefined) return [];
  const leader = leaderOf(frame);
  const members = leader === undefined ? [] : [...leader.conf.voters, ...leader.conf.votersOutgoing, ...leader.conf.learners];
  // A node that is being added replays older configurations, which leave it out.
  const notes = running.filter(isOutsideConfiguration).map(({ id }) =>
    note(id, ({ stage, marks }) => (members.includes(id) ? marks.joining : stage.node.notMember), {
      explain: ({ tips }) => tips.notes[members.includes(id) ? 'joining' : 'notMember'],
    }),
  );
  const now = event && nodeOf(frame.nodes, event.id);
  const changed = event?.before?.health === 'up' && now?.health === 'up' && !isSame(event.before.conf, now.conf) ? now.id : undefined;
  const differs = (node: NodeView): boolean =>
    !isSame(node.conf, (leader ?? first).conf) && (leader === undefined || members.includes(node.id) || node.state !== 'StateFollower');
  const isChanging = leader !== undefined && (leader.conf.votersOutgoing.length > 0 || hasChangeAfter(leader.log, leader.applied));
  if (changed === undefined && !isChanging && !running.some(differs) && !pointsAt(scene, 'members')) return notes;
  const tags = running.map(({ id, conf }) =>
    tag(id, 'members', (text) => memberLines(text, conf), {
      tone: id === changed ? 'subject' : undefined,
      ...(conf.votersOutgoing.length > 0 && { brief: ({ marks }) => [marks.change.joint] }),
      describe: (text) => text.marks.uses(id, memberWordings(text, conf)[0] ?? ''),
      legend: ({ marks }) => [marks.columns.members, marks.legend.membersMean],
    }),
  );
  return [...notes, ...tags];
}

/** Returns a line for each set of voters, and another if there are learners. */
function memberLines(text: Catalogue, conf: ConfState): readonly string[] {
  const { learners } = conf;
  const voters =
    conf.votersOutgoing.length > 0 ? jointLines(text, conf) : [fitting(memberWordings(text, { ...conf, learners: [] }), LETTERS)];
  if (learners.length === 0) return voters;
  return [...voters, learners.length === 1 ? text.marks.learners(learners) : text.marks.learnerCount(learners.length)];
}

/** Every step compares the configurations of all nodes, and they rarely change. */
const KEYS = new WeakMap<ConfState, string>();

function keyOf(conf: ConfState): string {
  const key = KEYS.get(conf) ?? [conf.voters, conf.votersOutgoing, conf.learners].join('/');
  KEYS.set(conf, key);
  return key;
}

function isSame(a: ConfState, b: ConfState): boolean {
  return keyOf(a) === keyOf(b);
}

/** True for a follower whose own configuration leaves it out. A node that has none yet does not know. */
function isOutsideConfiguration(node: NodeView): boolean {
  const { id, conf } = node;
  return conf.voters.length > 0 && !conf.voters.includes(id) && !conf.votersOutgoing.includes(id) && roleOf(node) === 'follower';
}
