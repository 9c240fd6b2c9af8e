/** English: the advice that depends on the state of the cluster when the logs end. Each begins with a check that changes nothing. A line break separates two steps. */
import type { Detail } from '../../core/index.ts';
import type { Told } from './findings.ts';

const list = (names: readonly string[]): string => names.join(', ');
const STATUS = '`etcdctl endpoint status --cluster`';
const JOIN = 'start it with an empty data directory and --initial-cluster-state=existing';
const REPLACE = `stop the affected member, keep a copy of its data directory, remove it with \`etcdctl member remove\`, add it again, and ${JOIN}`;
const ADD_AGAIN = 'Add the other members again one at a time, each with an empty data directory; never start them with their old data.';

/** The last resort when a majority cannot come back. */
function rebuild({ end }: Told): string {
  const intact = [...end.running, ...end.stopped];
  if (intact.length === 0) {
    return 'keep a copy of all data directories.\nIf only member/snap/db is damaged and its folder has no .snap file, move it away and start the member: etcd rebuilds it from the WAL.\nOtherwise restore all members from one file into new data directories, with `etcdutl snapshot restore` (etcdctl in 3.4) and each member’s --name, --initial-cluster and --initial-advertise-peer-urls. An intact member/snap/db is newer than any backup, and can be restored with --skip-hash-check. If there is none, restore the latest backup; later writes are lost.';
  }
  const source =
    intact.length === 1
      ? list(intact)
      : `the remaining member with the highest Raft index (compare ${list(intact)} beforehand with \`etcdctl endpoint status\`)`;
  return `stop all members, keep a copy of their data directories, and restart ${source} once with --force-new-cluster. Writes that it has not received are lost.\n${ADD_AGAIN}`;
}

/** How to replace a member whose data cannot be used. */
function replace(told: Told): string {
  const { quorum, canRegain, stopped, pending } = told.end;
  if (quorum === 'held') return `A majority was running at the end of the logs. If ${STATUS} shows a leader, ${REPLACE}.`;
  if (quorum === 'unknown') {
    return `These logs do not show whether a majority is running. If ${STATUS} shows a leader, ${REPLACE}.\nIf not, open the logs of all members before you force a new cluster or restore a snapshot.`;
  }
  const lost = 'No healthy majority was running at the end of the logs, and without one no member can be removed.';
  return canRegain
    ? `${lost} Start the stopped members whose data is intact (${list([...stopped, ...pending])}).\nWhen ${STATUS} shows a leader, ${REPLACE}.`
    : `${lost} If that is still so, ${rebuild(told)}`;
}

function quorum(told: Told): string {
  const { quorum: state, canRegain, stopped, pending } = told.end;
  if (state !== 'lost')
    return `Check whether etcd runs on ${told.who} and can be reached. If members are only stopped, start them with their data.`;
  if (!canRegain) return 'Too few members have intact data for a majority. Follow the advice about the damaged members.';
  const steps = [
    stopped.length > 0 && `Check why etcd does not run on ${list(stopped)}. If the members are only stopped, start them with their data.`,
    pending.length > 0 &&
      `${stopped.length > 0 ? 'When they serve again, check' : 'Check'} the peer URL of ${list(pending)}, and ${JOIN}. A member that is added with --learner does not raise the majority.`,
  ];
  const resort = told.end.running.length === 0 ? '' : `\nOnly if a majority cannot come back, ${rebuild(told)}`;
  return steps.filter(Boolean).join('\n') + resort;
}

const STARTS: Readonly<Partial<Record<Detail, string>>> = {
  port: 'Check which process holds the port, for example with `ss -ltnp`: it may be an etcd that still runs. Free the port, and start the member with its data.',
  address:
    'Compare --listen-client-urls and --listen-peer-urls with the IP addresses of the host. Correct them, and start the member with its data.',
  members:
    'Compare --initial-cluster with `etcdctl member list`: it must have exactly the same peer URLs, including the new member’s.\nIf the cluster does not list the new member, add it with `etcdctl member add`.\nThen start it again with the right list.',
  name: 'Check that each name in --initial-advertise-peer-urls and --initial-cluster resolves on that host. Correct the name or its DNS record, and start the member again.',
  directory: 'First check --data-dir, its mount, its owner and its permissions. Do not delete anything. Then start the member again.',
};

export const REPAIRS_EN = {
  quorum,
  damaged: (told: Told) => `First check the disk, and that --data-dir names the right directory.\n${replace(told)}`,
  disk: (told: Told) =>
    `Check the disk, its file system and the limits of the process, then restart the member. The rest applies only if its data is lost.\n${replace(told)}`,
  lost: (told: Told) =>
    `First check --data-dir and its mount. If the current data still exists, start the member with it. The rest applies only if it is gone.\n${replace(told)}`,
  wentBack: (told: Told) =>
    `First compare the members with \`etcdctl endpoint hashkv --cluster\`. An older copy of a data directory must not be used.\n${replace(told)}`,
  inconsistent: (told: Told) =>
    `First compare the members with \`etcdctl endpoint hashkv --cluster\`, and save a snapshot of each that runs. The rest assumes that the majority has the right data, and applies to the member that differs.\n${replace(told)}\nThen run \`etcdctl alarm disarm\`.`,
  mismatch: (told: Told) =>
    `Compare --initial-cluster and --initial-cluster-token of all members.${told.who === '' || told.end.quorum !== 'held' ? ' Add a new member with `etcdctl member add`; do not start it as a new cluster.' : ` The rest assumes that ${told.who} holds no data that you need.\n${replace(told)}`}`,
  removed: ({ end }: Told) =>
    `Check with \`etcdctl member list\` that it is not a member. If it should be one and ${end.quorum === 'lost' ? 'a majority runs again' : 'a majority is running'}, add it with \`etcdctl member add\`, and ${JOIN}.`,
  start: ({ detail }: Told) =>
    (detail && STARTS[detail]) ?? 'Check the member’s flags and its host for what the error names. Do not delete its data.',
  space: () =>
    'Check `etcdctl alarm list` and the size in `etcdctl endpoint status`.\nIf old revisions are not needed, run `etcdctl compact`, then `etcdctl defrag` on each member, then `etcdctl alarm disarm`.\nIf they are, raise --quota-backend-bytes on every member, restart the members one at a time, and then disarm the alarm.',
  forced: ({ who, others }: Told) =>
    others === ''
      ? `Check with \`etcdctl member list\` which members the cluster has now, and remove --force-new-cluster from the flags of ${who}.\n${ADD_AGAIN}`
      : `Check with \`etcdctl endpoint status\` which members have a leader.\nStop ${others}, and keep the data: it may hold writes that ${who} lacks.\nRemove --force-new-cluster from the flags of ${who}.\n${ADD_AGAIN}`,
  restored: ({ who, others }: Told) =>
    others === ''
      ? 'Check with `etcdctl endpoint hashkv --cluster` that all members were restored from the same snapshot.'
      : `Check with \`etcdctl endpoint status\` which members have a leader.\nRestore all members from one snapshot, or none. If the old data is to be kept, stop ${who} and replace it with a new, empty member.`,
  clientTls: () =>
    'Check the dates, the CA and the key usage of the clients’ certificates, and that the clients use https. The lines give their addresses.',
  slow: () => 'The usual causes are a slow disk, a busy CPU and requests for many keys. The lines name the slowest requests.',
};
