/** Chinese: what happened to a real cluster, by the code of the diagnosis. */
import type { Detail, TlsProblem } from '../../core/index.ts';
import { type FindingFields, type FindingWording, FULL, TOO_LARGE } from '../en/findings.ts';

export const after = (words: string, value: string, end = '') => (value === '' ? '' : `${words}${value}${end}`);
const times = (count: number) => (count > 1 ? `以这种方式失去领导者共 ${count} 次。` : '');
const noWrites = (outage: string): string => after('约有 ', outage, ' 或更长时间无法提交写入。');
const CHECK_MEMORY = '将 etcd 的内存用量与其 unit 或容器的内存上限、以及主机的可用内存作比较。';

const WHO_SIGNALLED = '这些日志行没有显示是谁发送了信号。请查看服务管理器（如 systemd 或 kubelet）的日志。';
const startTimes = (at: string, lastStart: string): string => (lastStart === '' ? `在 ${at} ` : `先后在 ${at} 至 ${lastStart} `);

function whyItEnded({ reason, wouldTell, memoryKills, separateKill, stops }: FindingFields): string {
  if (memoryKills !== undefined) return reason ? `${CHECK_MEMORY}\n另一次结束时，它的日志写道：${reason}` : CHECK_MEMORY;
  if (separateKill !== undefined && reason === undefined)
    return `系统日志显示有一个 etcd 因内存不足被终止${separateKill && `：“${separateKill}”`}。该行没有指明成员，请将其主机和时间与这次结束对照。`;
  if (stops !== undefined && reason === undefined) return '最后一次是被信号停止的。对于之前的几次，检查是否因内存不足被终止，或主机重启。';
  if (stops !== undefined && reason) return `之前一次结束时，它的日志写道：${reason}`;
  if (wouldTell !== '') return '检查是否因内存不足被终止，或主机重启。';
  if (reason === undefined) return '该进程结束前没有记录原因：检查是否因内存不足被终止，或主机重启。';
  return reason === '' ? '它的最后一行日志说明了原因。' : `它的日志最后写道：${reason}`;
}

const TLS_PROBLEMS: Readonly<Record<TlsProblem, readonly [cause: string, advice: string]>> = {
  expired: ['证书已过期或尚未生效', '检查证书的有效期和各主机的时钟，并更新已过期的证书。'],
  authority: ['证书由未知的 CA 签发', '检查所有成员是否信任签发这些证书的 CA。'],
  name: ['证书与所用的地址不符', '比较证书中的域名、IP 地址与 URL。'],
  usage: ['证书不允许这种密钥用途', 'peer 证书必须同时允许服务器认证和客户端认证。'],
  'not-allowed': [
    '证书中的名称不在允许的名称之列',
    '找到记录“authentication failed”的成员，把证书与它的 --peer-cert-allowed-cn 或允许的主机名比较。',
  ],
  plaintext: ['有一方没有使用 TLS', '检查双方 URL 中的 http 和 https。'],
  rejected: ['证书缺失或未被接受', '对方的日志会说明原因。检查证书、有效期和 CA。'],
  other: ['握手失败', '比较证书、证书有效期，以及 peer URL 中的 http 或 https。'],
};
const subject = (who: string) => (who === '' ? '某个成员' : ` ${who} `);

const START_FAILURES: Readonly<Partial<Record<Detail, readonly [cause: string, advice: string]>>> = {
  port: ['端口已被占用', '检查哪个进程占用了端口，例如用 `ss -ltnp`：可能是仍在运行的 etcd。'],
  address: ['监听地址不属于它的主机', '将 --listen-client-urls 和 --listen-peer-urls 与主机的 IP 地址对照。'],
  members: ['它的成员列表与集群的不同', '将 --initial-cluster 与 `etcdctl member list` 对照：两者的 peer URL 必须相同，包括新成员的。'],
  name: ['peer URL 中的域名无法解析', '检查 --initial-advertise-peer-urls 和 --initial-cluster 中的每个域名能否在该主机上解析。'],
  directory: ['无法使用数据目录', '检查 --data-dir 及其挂载、属主和权限。'],
};

const COMPARE = '在每个运行中的成员上执行 `etcdctl endpoint status -w json`，比较集群 ID、领导者和修订版本。';
const KEEP_APART =
  '在确定保留哪份数据之前，请暂停客户端写入，也不要启动已停止的成员。\n在每个运行中的成员上比较 `etcdctl member list` 和 `etcdctl endpoint hashkv`。不同集群的 ID 和修订版本可能相同。';
const mayHold = (holders: string, who: string): string => after('', holders, ` 的数据可能有 ${who} 缺少的写入，请保留。`);
const checkDisk = ({ who }: FindingFields): string =>
  `检查磁盘、文件系统和进程的资源限制，并确认 --data-dir 指向正确的目录。\n${COMPARE}除非多数派状态正常，否则${subject(who)}的文件可能有其他成员缺少的写入。`;
const checkMount = ({ who, others }: FindingFields, check = COMPARE): string =>
  `检查 --data-dir 及其挂载，例如用 \`findmnt\`。原来的数据可能还在，其中有现在缺少的写入。\n${check}${mayHold(others, who)}`;

export const FINDINGS: Readonly<Record<string, FindingWording>> = {
  'data-inconsistent': {
    says: ({ who, at }) =>
      `etcd 在 ${at} 发现${who === '' ? '各成员的数据不同' : ` ${who} 的数据与其他成员不同`}。CORRUPT 告警存在期间，写入会失败。`,
    advice: '用 `etcdctl endpoint hashkv --cluster` 比较各成员。日志无法说明谁的数据正确：每个成员都可能有其他成员缺少的写入。',
  },
  'start-failed': {
    says: ({ who, at, detail, reason }) =>
      `${subject(who)}在 ${at} 无法启动${after('：', (detail && START_FAILURES[detail]?.[0]) ?? '')}。${after('它的日志写道：', reason ?? '')}`,
    advice: ({ detail }) => (detail && START_FAILURES[detail]?.[1]) ?? '根据错误信息检查该成员的参数及其主机。',
  },
  'started-empty': {
    says: ({ who, at, lastStart }) => `${who} 此前运行过，却${startTimes(at, lastStart)}不带数据地启动，成为一个新集群。`,
    advice: (fields) => `${checkMount(fields, KEEP_APART)}\n确认这些日志不是来自两个同名的集群。`,
  },
  'cluster-forced': {
    says: ({ who, second, at, others, detail }) =>
      `${who} ${second === '' ? `在 ${at} ` : `自 ${at} 起先后`}以 --force-new-cluster 重启，${second === '' ? '' : '各自'}成为单成员集群，其中没有它尚未收到的写入。${detail === 'behind' ? `该成员离线期间，${others} 有领导者。` : ''}`,
    advice: ({ who, second, others }) =>
      `检查 ${who} 的配置中是否仍有该参数：它在每次启动时都会再次生效。\n${KEEP_APART}${second === '' ? '' : '每个集群都可能有其他集群缺少的写入。'}${mayHold(others, who)}`,
  },
  'cluster-restored': {
    says: ({ who, at, lastStart, others }) =>
      `${who} ${startTimes(at, lastStart)}从恢复的快照启动。快照之后的写入不在其中，任期从 1 重新开始。${after('日志中没有 ', others, ' 这样启动的记录。')}`,
    advice: ({ who, others }) =>
      `用 \`etcdctl endpoint hashkv --cluster\` 检查所有成员的数据是否相同。原来的数据目录可能有快照中缺少的写入。${mayHold(others, who)}`,
  },
  'client-tls-refused': {
    says: ({ who, at, count, problem = 'other' }) =>
      `自 ${at} 起${subject(who)}拒绝客户端的 TLS 连接（${count} 次）：${TLS_PROBLEMS[problem][0]}。`,
    advice: '检查客户端证书的有效期、CA 和密钥用途，并确认客户端使用 https。日志行中有它们的地址。',
  },
  'slow-requests': {
    says: ({ who, at, count, span, detail }) =>
      `自 ${at} 起 ${who} 上的${detail === 'reads' ? '读取' : detail === 'writes' ? '写入' : '读取和写入'}缓慢：${count} 个请求耗时过长，最长 ${span}。`,
    advice: '常见原因是磁盘缓慢、CPU 繁忙，或请求涉及大量的键。日志行中有最慢的请求。',
  },
  'voted-twice': {
    says: ({ who, count }) => `${who} 在任期 ${count} 中投票给两个候选人：可能选出了两个领导者，数据可能不一致。`,
    advice: '投票必须先持久化再发送；在一个任期中投过票的成员应拒绝其他所有候选人。',
  },
  'wal-corrupt': {
    says: ({ who, at }) => `${subject(who)}的预写日志已损坏：自 ${at} 起无法启动。`,
    advice: checkDisk,
  },
  'database-damaged': {
    says: ({ who, at, reason }) => `${subject(who)}的数据库已损坏或丢失（${reason}）：它在 ${at} 停止，无法用这些文件启动。`,
    advice: checkDisk,
  },
  'disk-error': {
    says: ({ who, at, reason }) =>
      `${subject(who)}的磁盘在 ${at} ${reason === FULL ? '已满' : reason === TOO_LARGE ? '拒绝了一次写入（文件过大）' : '出错'}，该成员按预期停止。`,
    advice: (fields) =>
      fields.reason === FULL ? '用 `df` 和 `du` 查看是什么占满了磁盘。该成员需要其数据目录中的每个文件。' : checkDisk(fields),
  },
  'member-data-lost': {
    says: ({ who, detail }) =>
      detail === 'empty'
        ? `${subject(who)}的数据目录中没有数据，而集群曾用这些数据运行。etcd 拒绝启动。`
        : `${subject(who)}丢失了数据，却以原 ID 重新加入，缺少它已确认过的条目。`,
    advice: checkMount,
  },
  'cluster-id-mismatch': {
    says: ({ who, count }) =>
      who === ''
        ? `两个不同集群的成员在互相联系（拒绝 ${count} 次）。`
        : `${who} 启动时使用了不同的成员列表或令牌，形成两个互相拒绝连接的集群（${count} 次）。`,
    advice: `比较所有成员的 --initial-cluster 和 --initial-cluster-token。\n${COMPARE}每个集群都可能有另一个集群缺少的写入。`,
  },
  'no-space': {
    says: ({ at }) => `数据库自 ${at} 起已满：有领导者，但所有写入都失败。`,
    advice: '查看 `etcdctl alarm list`，并将 `etcdctl endpoint status` 中的大小与 --quota-backend-bytes 比较。',
  },
  'quorum-lost': {
    says: ({ who, at, lasted, count, isAll, others, how, hasOnset }) =>
      how === 'added'
        ? `自 ${at} 起无法写入${after('，持续 ', lasted)}：添加 ${who} 后，多数派需要 ${count} 个成员中的 ${Math.floor(count / 2) + 1} 个，而 ${who} 尚未加入。`
        : others !== ''
          ? `运行中的成员太少：${others} 自 ${at} 起没有看到领导者${after('，持续 ', lasted)}，${who} 没有响应。如果故障出在网络，其他成员可能仍有领导者。`
          : `自 ${at} 起${hasOnset ? '' : '没有领导者，也'}无法写入${after('，持续 ', lasted)}：${isAll ? `${count === 1 ? `唯一的成员 ${who} ` : `全部 ${count} 个成员`}停止了运行` : `${count} 个成员中，${who} 没有响应`}。`,
    advice: (fields) =>
      fields.span === ''
        ? `检查 etcd 是否在 ${fields.who} 上运行，以及能否通过其 peer URL 访问。\n${COMPARE}未运行的成员可能有其他成员缺少的已确认写入。`
        : '它们曾停顿：检查虚拟机是否被暂停，或 CPU 资源是否不足。',
  },
  'quorum-lost/signal': {
    says: ({ who, at, stops = 1 }) =>
      `${who} ${stops > 1 ? `被信号终止了 ${stops} 次，最近一次在 ${at}` : `在 ${at} 被信号终止`}，目前未运行。`,
    advice: WHO_SIGNALLED,
  },
  'quorum-lost/timeouts': {
    says: ({ who, at, others }) => `${others} 在 ${at} 无法连接其他成员：它到 ${who} 的连接均已超时。`,
    advice: ({ who }) => `检查 ${who} 的主机是否在运行，以及防火墙是否拦截了 peer 端口（默认为 2380）。其他成员可能仍有领导者。`,
  },
  'disk-stalled': {
    says: ({ who, at, span, count, isHarmless }) =>
      `自 ${at} 起${subject(who)}的磁盘${isHarmless ? '较慢' : '太慢'}：${count === 1 ? `一次写入耗时 ${span}` : `${count} 次写入，每次最长 ${span}`}。${isHarmless ? '' : '等待磁盘的成员不发送消息，从而引发选举。'}`,
    advice: ({ isLikely }) => (isLikely ? '检查当时的磁盘延迟。机器停顿也可能造成单次写入缓慢。' : '为 etcd 配备专用磁盘。'),
  },
  'leader-stalled': {
    says: ({ first, second, at, span, count, wouldTell, detail, timeout, outage }) =>
      detail === 'timers'
        ? `自 ${at} 起 ${first} 失去领导权 ${count} 次：它的心跳间隔为 ${span}，而另一个成员的选举超时为 ${timeout}。`
        : wouldTell !== '' && second !== ''
          ? `自 ${at} 起收不到领导者 ${first} 的消息，由 ${second} 接替。这些日志无法区分停顿、磁盘缓慢和网络故障。${times(count)}`
          : `领导者 ${first} 在 ${at} 停顿${after('，至少 ', span)}${second === '' ? '。没有其他成员接替它。' : `，由 ${second} 接替。`}${noWrites(outage)}${times(count)}`,
    advice: ({ first, wouldTell, detail }) =>
      detail === 'timers'
        ? '比较 --heartbeat-interval 和 --election-timeout：所有成员的值应当相同。'
        : wouldTell === ''
          ? '检查虚拟机是否被暂停，或 CPU 资源是否不足。'
          : `检查 ${first} 的负载、磁盘和网络。`,
  },
  'leader-cut-off': {
    says: ({ first, second, at, count, others, wouldTell, outage, detail }) =>
      `领导者 ${first} ${detail === 'test' ? `在 ${at} 被测试断开` : `自 ${at} 起无法联系多数派`}${after('；新的领导者是 ', second)}。${noWrites(outage)}${after('网络分区把 ', others, ' 和它隔在同一侧。')}${wouldTell !== '' && second === '' ? '其他成员可能仍有领导者。' : ''}${times(count)}`,
    advice: ({ first, others, detail }) =>
      detail === 'test' ? '这是测试有意为之。' : `检查 ${first}${after('、', others)} 与其他成员之间的网络。`,
  },
  'leader-died': {
    says: ({ first, second, at, lasted, count }) =>
      `领导者 ${first} 的进程在 ${at} 结束${second === '' ? '' : `；${after('', lasted, ' 后 ')}${second} 成为领导者`}。${times(count)}`,
    advice: whyItEnded,
  },
  'link-cut': {
    says: ({ first, second, at, lasted }) =>
      `${first} 与领导者 ${second} 自 ${at} 起互相无法联系${after('，持续 ', lasted)}；其他成员能联系到两者。`,
    advice: '检查这两个成员之间的网络。',
  },
  'member-cut-off': {
    says: ({ who, at, lasted, count, isLikely, others, detail }) =>
      `${others === '' ? `${who} 自 ${at} 起无法联系其他成员` : detail === 'alone' ? `${who} 自 ${at} 起无法联系其日志提到的任何成员（${others}）` : `${who} 被隔离或其主机已停机：${others} 自 ${at} 起与其失去联系`}${after('，持续 ', lasted)}；${isLikely ? '其他成员可能一直有领导者' : '其间集群仍有领导者'}。${count > 1 ? `共发生 ${count} 次。` : ''}`,
    advice: ({ who }) => `检查 ${who} 与其他成员之间的网络。`,
  },
  'half-open-link': {
    says: ({ who, at, lasted }) =>
      `${who} 能收到领导者的消息，但自 ${at} 起它的响应都丢失了${after('，持续 ', lasted)}：它的写入超时，但它自己的日志中没有体现。`,
    advice: '其他成员必须能访问它的 peer 端口：检查它的防火墙。',
  },
  'tls-refused': {
    says: ({ who, at, count, others, isLikely, problem = 'other' }) =>
      isLikely
        ? `自 ${at} 起${subject(who)}拒绝 TLS 连接（${count} 次）：${TLS_PROBLEMS[problem][0]}。这些连接可能来自成员，也可能来自客户端。`
        : `自 ${at} 起${subject(who)}与${after(' ', others, ' ') || '其他成员'}之间的 TLS 连接失败（${count} 次）：${TLS_PROBLEMS[problem][0]}。`,
    advice: ({ problem = 'other' }) => TLS_PROBLEMS[problem][1],
  },
  'term-inflation': {
    says: ({ first, second, at, count }) => `${first} 以更高的任期 ${count} 重新加入，导致正常的领导者 ${second} 在 ${at} 退位。`,
    advice: 'PreVote 可以避免这种情况：--pre-vote，自 3.5 起默认开启。',
  },
  'state-went-back': {
    says: ({ who, at, count }) => `${who} 的磁盘丢失了已持久化的状态：在 ${at} 重启时，任期低于 ${count} 或日志变短。它可能重复投票。`,
    advice: checkMount,
  },
  'planned-restart': { says: ({ who, at }) => `自 ${at} 起，${who} 被信号终止，随后再次启动。` },
  'leadership-transferred': { says: ({ first, second, at }) => `${at}，${first} 被要求将领导权转移给 ${second}。` },
  'leadership-transferred/signal': {
    says: ({ first, second, at }) => `${at}，${first} 在收到信号而停止的过程中，将领导权移交给了 ${second}。`,
  },
  'leadership-transferred/unfinished': {
    says: ({ first, second, at }) => `${at}，${first} 在收到信号而停止的过程中，开始将领导权移交给 ${second}。这些日志没有表明移交成功。`,
  },
  'leadership-transferred/received': { says: ({ first, second, at }) => `${at}，${first} 开始将领导权转移给 ${second}。` },
  'membership-changed': {
    says: ({ who, first, second, at, until, how }) =>
      ({
        removed: `${who || '某个成员'} 在 ${at} 被移出集群。`,
        added: `${who} 在 ${at} 加入集群。`,
        learner: `${who} 在 ${at} 作为学习者加入集群。`,
        promoted: `${who} 在 ${at} 作为学习者加入集群，在 ${until} 被提升为投票成员。`,
        voter: `${who} 在 ${at} 成为投票成员。`,
        replaced: `自 ${at} 起，${first} 被 ${second} 替换。`,
        readded: `${who} 在 ${at} 被移出集群，又作为新成员重新加入。`,
        several: `自 ${at} 起成员发生变更${after('：', who)}。`,
      })[how ?? 'several'],
  },
  'member-removed': {
    says: ({ who, at }) => `${who} 已被移出集群，又用旧数据启动，在 ${at} 停止。`,
    advice: ({ who }) => `用 \`etcdctl member list\` 查看集群有哪些成员。如果集群是从另一个成员重建的，${who} 可能有它缺少的写入。`,
  },
  'follower-needs-snapshot': {
    says: ({ who, at, count }) =>
      `${subject(who)}${count > 1 ? `落后 ${count} 个条目` : '落后太多'}，在 ${at} ${count > 0 ? '收到快照。' : '开始传输快照。这些日志没有显示传输成功。'}`,
  },
  'waiting-for-members': {
    says: ({ who, at, lasted, count }) =>
      `${who} 自 ${at} 起等待其他成员${after('，持续 ', lasted)}${count === 0 ? '' : `；第一个领导者的任期为 ${count}`}。没有丢失任何内容。`,
  },
  'member-died': {
    says: ({ who, at, lasted, count, others }) =>
      count === 0
        ? `${who} 在 ${at} 没有运行：它的主机拒绝连接。`
        : `${who} 的进程${count > 1 ? `结束了 ${count} 次，第一次在 ${at}` : `在 ${at} 结束${after('，', lasted, ' 后恢复')}`}。${others === '' ? '' : '其他成员继续工作。'}`,
    advice: whyItEnded,
  },
  'member-died/signal': {
    says: ({ who, at, others }) => `${who} 在 ${at} 被信号停止。${others === '' ? '' : '其他成员继续运行。'}`,
    advice: WHO_SIGNALLED,
  },
  overloaded: {
    says: ({ who, count, span }) => `领导者 ${who} 有 ${count} 次心跳发送过晚，最多晚 ${span}。这些日志中没有因此发生的选举。`,
    advice: '检查它的磁盘和 CPU。',
  },
  'unstable-leadership': {
    says: ({ count, at }) => `${count === 1 ? `领导者在 ${at} 之后更换` : `从 ${at} 起至少发生了 ${count} 次选举`}。这些日志没有显示原因。`,
    advice: '检查网络、磁盘和负载。',
  },
  'clock-difference': {
    says: ({ who, first, second, span, detail, others }) =>
      detail === 'alone'
        ? `${first || '一个成员'} 的时钟与 ${others} 的都不一致，最多相差 ${span}，请先检查它。这不会引起选举。`
        : detail === 'probed'
          ? `${first || '一个成员'} 与 ${second || '另一成员'} 的时钟相差 ${span}。这不会引起选举。`
          : `时钟最多相差 ${span}${after('：', who)}。这不会引起选举；这里的时间已校正。`,
    advice: '用 NTP 校准时钟。',
  },
  'healthy-start': {
    says: ({ who, at, hasUnexplained }) =>
      `正常启动：${who} 在 ${at} 当选${hasUnexplained ? '。仍有一些日志行未得到解释' : '，这些日志中没有故障'}。`,
    advice: '各成员启动时没有数据，组成的是新集群。如果本应有数据，请检查 --data-dir 及其挂载。',
  },
};
