/** Chinese: the advice that depends on the state of the cluster when the logs end. */
import type { Detail } from '../../core/index.ts';
import type { Told } from '../en/findings.ts';
import type { REPAIRS_EN } from '../en/repairs.ts';

const list = (names: readonly string[]): string => names.join('、');
const STATUS = '`etcdctl endpoint status --cluster`';
const JOIN = '以空数据目录和 --initial-cluster-state=existing 启动它';
const REPLACE = `请停止受影响的成员，备份其数据目录，用 \`etcdctl member remove\` 移除它，再重新添加，并${JOIN}`;
const ADD_AGAIN = '逐个重新添加其他成员，每个都使用空数据目录；切勿用旧数据启动它们。';

function rebuild({ end }: Told): string {
  const intact = [...end.running, ...end.stopped];
  if (intact.length === 0) {
    return '请备份所有数据目录。\n如果只有 member/snap/db 损坏，且其目录中没有 .snap 文件，将它移走后启动该成员：etcd 会根据 WAL 重建它。\n否则，用 `etcdutl snapshot restore`（3.4 中为 etcdctl）从同一个文件把所有成员恢复到新的数据目录，并指定各成员的 --name、--initial-cluster 和 --initial-advertise-peer-urls。完好的 member/snap/db 比任何备份都新，可以加 --skip-hash-check 恢复。如果没有，则恢复最新的备份；之后的写入会丢失。';
  }
  const source =
    intact.length === 1 ? ` ${list(intact)} ` : `剩余成员（事先用 \`etcdctl endpoint status\` 比较 ${list(intact)}）中 Raft 索引最高的那个`;
  return `请停止所有成员，备份它们的数据目录，再以 --force-new-cluster 将${source}重启一次。它尚未收到的写入会丢失。\n${ADD_AGAIN}`;
}

function replace(told: Told): string {
  const { quorum, canRegain, stopped, pending } = told.end;
  if (quorum === 'held') return `日志结束时多数派在运行。如果 ${STATUS} 显示有领导者，${REPLACE}。`;
  if (quorum === 'unknown')
    return `从这些日志看不出多数派是否在运行。如果 ${STATUS} 显示有领导者，${REPLACE}。\n否则，在强制建立新集群或从快照恢复之前，请先打开所有成员的日志。`;
  const lost = '日志结束时没有正常的多数派在运行，而没有多数派就无法移除成员。';
  return canRegain
    ? `${lost}先启动数据完好的已停止成员（${list([...stopped, ...pending])}）。\n等 ${STATUS} 显示有领导者后，${REPLACE}。`
    : `${lost}如果现在仍是如此，${rebuild(told)}`;
}

function quorum(told: Told): string {
  const { quorum: state, canRegain, stopped, pending } = told.end;
  if (state !== 'lost') return `检查 ${told.who} 上的 etcd 是否在运行、能否访问。如果成员只是停止了，用原有数据启动它们。`;
  if (!canRegain) return '数据完好的成员不足以构成多数派。请按照关于受损成员的建议操作。';
  const steps = [
    stopped.length > 0 && `检查 ${list(stopped)} 上的 etcd 为何没有运行。如果成员只是停止了，用原有数据启动它们。`,
    pending.length > 0 &&
      `${stopped.length > 0 ? '等它们恢复服务后，' : ''}检查 ${list(pending)} 的 peer URL，并${JOIN}。用 --learner 添加的成员不会提高多数派所需的人数。`,
  ];
  const resort = told.end.running.length === 0 ? '' : `\n只有在多数派无法恢复时，才${rebuild(told).replace(/^请/, '')}`;
  return steps.filter(Boolean).join('\n') + resort;
}

const STARTS: Readonly<Partial<Record<Detail, string>>> = {
  port: '检查哪个进程占用了端口，例如用 `ss -ltnp`：可能是仍在运行的 etcd。释放端口后，用原有数据启动该成员。',
  address: '将 --listen-client-urls 和 --listen-peer-urls 与主机的 IP 地址对照。改正后，用原有数据启动该成员。',
  members:
    '将 --initial-cluster 与 `etcdctl member list` 对照：peer URL 必须完全相同，包括新成员的。\n如果集群中没有列出新成员，先用 `etcdctl member add` 添加它。\n然后用正确的列表重新启动。',
  name: '检查 --initial-advertise-peer-urls 和 --initial-cluster 中的每个域名能否在该主机上解析。改正域名或其 DNS 记录后，重新启动该成员。',
  directory: '先检查 --data-dir 及其挂载、属主和权限。不要删除任何内容。然后重新启动该成员。',
};

export const REPAIRS_ZH: Readonly<Record<keyof typeof REPAIRS_EN, (told: Told) => string>> = {
  quorum,
  damaged: (told) => `先检查磁盘，并确认 --data-dir 指向正确的目录。\n${replace(told)}`,
  disk: (told) => `检查磁盘、文件系统和进程的资源限制，然后重新启动该成员。以下内容仅在数据已丢失时适用。\n${replace(told)}`,
  lost: (told) => `先检查 --data-dir 及其挂载。如果最新的数据仍在，用它启动该成员。以下内容仅在数据已丢失时适用。\n${replace(told)}`,
  wentBack: (told) => `先用 \`etcdctl endpoint hashkv --cluster\` 比较各成员。不得使用数据目录的旧副本。\n${replace(told)}`,
  inconsistent: (told) =>
    `先用 \`etcdctl endpoint hashkv --cluster\` 比较各成员，并为每个运行中的成员保存快照。以下内容假定多数派的数据正确，针对的是数据不同的成员。\n${replace(told)}\n然后运行 \`etcdctl alarm disarm\`。`,
  mismatch: (told) =>
    `比较所有成员的 --initial-cluster 和 --initial-cluster-token。${told.who === '' || told.end.quorum !== 'held' ? '新成员用 `etcdctl member add` 加入，而不是作为新集群启动。' : `以下内容假定 ${told.who} 没有你需要的数据。\n${replace(told)}`}`,
  removed: ({ end }) =>
    `用 \`etcdctl member list\` 确认它已不是成员。如果它应当是成员，且多数派${end.quorum === 'lost' ? '已恢复运行' : '正在运行'}，用 \`etcdctl member add\` 添加它，并${JOIN}。`,
  start: ({ detail }) => (detail && STARTS[detail]) ?? '根据错误信息检查该成员的参数和主机。不要删除它的数据。',
  space: () =>
    '检查 `etcdctl alarm list` 以及 `etcdctl endpoint status` 中的大小。\n如果不需要旧版本，先运行 `etcdctl compact`，再对每个成员运行 `etcdctl defrag`，最后运行 `etcdctl alarm disarm`。\n如果需要，先调高每个成员的 --quota-backend-bytes，逐个重启成员，再解除告警。',
  forced: ({ who, others }) =>
    others === ''
      ? `用 \`etcdctl member list\` 检查集群现在有哪些成员，并从 ${who} 的参数中去掉 --force-new-cluster。\n${ADD_AGAIN}`
      : `用 \`etcdctl endpoint status\` 检查哪些成员有领导者。\n停止 ${others} 并保留数据：其中可能有 ${who} 缺少的写入。\n从 ${who} 的参数中去掉 --force-new-cluster。\n${ADD_AGAIN}`,
  restored: ({ who, others }) =>
    others === ''
      ? '用 `etcdctl endpoint hashkv --cluster` 确认所有成员都是从同一个快照恢复的。'
      : `用 \`etcdctl endpoint status\` 检查哪些成员有领导者。\n要么从同一个快照恢复所有成员，要么都不恢复。如果要保留旧数据，请停止 ${who}，并用新的空成员替换它。`,
  clientTls: () => '检查客户端证书的有效期、CA 和密钥用途，并确认客户端使用 https。日志行中有它们的地址。',
  slow: () => '常见原因是磁盘缓慢、CPU 繁忙，或请求涉及大量的键。日志行中有最慢的请求。',
};
