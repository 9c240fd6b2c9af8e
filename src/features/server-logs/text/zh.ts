/** Chinese: what happened to a real cluster, and what to do about it; and the words of the panel. */
import type { Words } from '#view/text';
import type { TlsProblem } from '../core/index.ts';
import { FULL, type Said, type SERVER_LOGS_EN, type Told } from './en.ts';

const after = (words: string, value: string, end = '') => (value === '' ? '' : `${words}${value}${end}`);
const times = (count: number) => (count > 1 ? `以这种方式失去领导者共 ${count} 次。` : '');
const whyItEnded = ({ reason, wouldTell }: Told) =>
  wouldTell !== ''
    ? '检查是否因内存不足被终止，或主机重启。'
    : reason === undefined
      ? '它的日志没有说明原因：检查是否因内存不足被终止，或主机重启。'
      : reason === ''
        ? '它的最后一行日志说明了原因。'
        : `它的日志最后写道：${reason}`;
const REPLACE = '如果多数成员正常，请先备份该成员的数据目录，再移除该成员，并以空数据目录重新加入。否则请从快照恢复集群。';

const TLS_PROBLEMS: Readonly<Record<TlsProblem, readonly [cause: string, advice: string]>> = {
  expired: ['证书已过期或尚未生效', '检查证书的有效期和各主机的时钟，并更新已过期的证书。'],
  authority: ['证书由未知的 CA 签发', '检查所有成员是否信任签发这些证书的 CA。'],
  name: ['证书与所用的地址不符', '比较证书中的域名、IP 地址与 URL。'],
  usage: ['证书不允许这种密钥用途', 'peer 证书必须同时允许服务器认证和客户端认证。'],
  plaintext: ['有一方没有使用 TLS', '检查双方 URL 中的 http 和 https。'],
  rejected: ['证书缺失或未被接受', '对方的日志会说明原因。检查证书、有效期和 CA。'],
  other: ['握手失败', '比较证书、证书有效期，以及 peer URL 中的 http 或 https。'],
};
const subject = (who: string) => (who === '' ? '某个成员' : ` ${who} `);

const FINDINGS: Readonly<Record<string, Said>> = {
  'voted-twice': {
    says: ({ who, count }) => `${who} 在任期 ${count} 中投票给两个候选人：可能选出了两个领导者，数据可能不一致。`,
    advice: '投票必须先持久化再发送；在一个任期中投过票的成员应拒绝其他所有候选人。',
  },
  'wal-corrupt': {
    says: ({ who, at }) => `${subject(who)}的预写日志已损坏：自 ${at} 起无法启动。`,
    advice: REPLACE,
  },
  'database-damaged': {
    says: ({ who, at, reason }) => `${subject(who)}的数据库已损坏或丢失（${reason}）：它在 ${at} 停止，无法用这些文件启动。`,
    advice: REPLACE,
  },
  'disk-error': {
    says: ({ who, at, reason }) => `${subject(who)}的磁盘在 ${at} ${reason === FULL ? '已满' : '出错'}，该成员按预期停止。`,
    advice: ({ reason }) =>
      reason === FULL
        ? '腾出磁盘空间，然后重新启动该成员。'
        : '检查磁盘及其文件系统，然后重新启动该成员。如果数据已丢失，请移除该成员并重新加入。',
  },
  'member-data-lost': {
    says: ({ who }) => `${subject(who)}丢失了数据，却以原 ID 重新加入，缺少它已确认过的条目。`,
    advice: '移除该成员并重新加入，以空数据和 --initial-cluster-state=existing 启动。',
  },
  'cluster-id-mismatch': {
    says: ({ who, count }) =>
      who === ''
        ? `两个不同集群的成员在互相联系（拒绝 ${count} 次）。`
        : `${who} 启动时使用了不同的成员列表或令牌，形成两个互相拒绝连接的集群（${count} 次）。`,
    advice: '比较所有成员的 --initial-cluster 和 --initial-cluster-token。新成员用 `member add` 加入，而不是作为新集群启动。',
  },
  'no-space': {
    says: ({ at }) => `数据库自 ${at} 起已满：有领导者，但所有写入都失败。`,
    advice: '先压缩并整理碎片，再解除告警；如果数据确实需要，调高 --quota-backend-bytes。',
  },
  'quorum-lost': {
    says: ({ who, at, lasted, count, isAll, others }) =>
      others !== ''
        ? `运行中的成员太少：${others} 自 ${at} 起没有看到领导者${after('，持续 ', lasted)}，${who} 没有响应。如果故障出在网络，其他成员可能仍有领导者。`
        : isAll
          ? `${count === 1 ? `唯一的成员 ${who}` : `全部 ${count} 个成员`}自 ${at} 起没有运行${after('，持续 ', lasted)}。`
          : `自 ${at} 起没有领导者，也无法写入${after('，持续 ', lasted)}：${count} 个成员中，${who} 没有响应。`,
    advice: ({ span, isLikely, who }) =>
      span === ''
        ? isLikely
          ? `检查 ${who} 上的 etcd 是否在运行、能否访问。用原有数据启动已停止的成员。`
          : '用原有数据启动缺少的成员。'
        : '它们曾停顿：检查虚拟机是否被暂停，或CPU 资源是否不足。',
  },
  'disk-stalled': {
    says: ({ who, at, span, count, isHarmless }) =>
      `自 ${at} 起${subject(who)}的磁盘${isHarmless ? '较慢' : '太慢'}：${count === 1 ? `一次写入耗时 ${span}` : `${count} 次写入，每次最长 ${span}`}。${isHarmless ? '' : '等待磁盘的成员不发送消息，从而引发选举。'}`,
    advice: ({ isLikely }) => (isLikely ? '检查当时的磁盘延迟。机器停顿也可能造成单次写入缓慢。' : '为 etcd 配备专用磁盘。'),
  },
  'leader-stalled': {
    says: ({ first, second, at, span, count, wouldTell }) =>
      wouldTell !== '' && second !== ''
        ? `自 ${at} 起收不到领导者 ${first} 的消息，由 ${second} 接替。这些日志无法区分停顿、磁盘缓慢和网络故障。${times(count)}`
        : `领导者 ${first} 在 ${at} 停顿${after('，至少 ', span)}${second === '' ? '。没有其他成员接替它。' : `，由 ${second} 接替。`}${times(count)}`,
    advice: ({ first, wouldTell }) =>
      wouldTell === '' ? '检查虚拟机是否被暂停，或 CPU 资源是否不足。' : `检查 ${first} 的负载、磁盘和网络。`,
  },
  'leader-cut-off': {
    says: ({ first, second, at, count, others, isLikely }) =>
      `领导者 ${first} 无法联系多数派，在 ${at} 退位${after('；新的领导者是 ', second)}。${after('网络分区把 ', others, ' 和它隔在同一侧。')}${isLikely && second === '' ? '其他成员可能仍有领导者。' : ''}${times(count)}`,
    advice: ({ first, others }) => `检查 ${first}${after('、', others)} 与其他成员之间的网络。`,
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
    says: ({ who, at, lasted, count, isLikely, others }) =>
      `${others === '' ? `${who} 自 ${at} 起无法联系其他成员` : `${who} 被隔离或其主机已停机：${others} 自 ${at} 起与它失去联系`}${after('，持续 ', lasted)}；${isLikely ? '其他成员可能一直有领导者' : '其间集群仍有领导者'}。${count > 1 ? `共发生 ${count} 次。` : ''}`,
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
    advice: '如果整个集群是从快照恢复的，这属于正常现象。否则不要恢复数据目录的旧副本。移除该成员并重新加入，然后比较所有成员的数据。',
  },
  'planned-restart': { says: ({ who, at }) => `计划内的重启，自 ${at} 起：${who}。` },
  'leadership-transferred': { says: ({ first, second, at }) => `${at}，领导权按计划从 ${first} 转移给 ${second}。` },
  'membership-changed': {
    says: ({ who, first, second, at, how }) =>
      ({
        removed: `${who || '某个成员'} 在 ${at} 被移出集群。`,
        added: `${who} 在 ${at} 加入集群。`,
        replaced: `自 ${at} 起，${first} 被 ${second} 替换。`,
        readded: `${who} 在 ${at} 被移出集群，又作为新成员重新加入。`,
        several: `自 ${at} 起成员发生变更${after('：', who)}。`,
      })[how],
  },
  'member-removed': {
    says: ({ who, at }) => `${who} 已被移出集群，又用旧数据启动，在 ${at} 停止。`,
    advice: '如需重新加入，请先删除其数据，再添加该成员。',
  },
  'follower-needs-snapshot': {
    says: ({ who, at, count }) => `${subject(who)}${count > 1 ? `落后 ${count} 个条目` : '落后太多'}，在 ${at} 收到快照。`,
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
  overloaded: {
    says: ({ who, count, span }) => `领导者 ${who} 有 ${count} 次心跳发送过晚，最多晚 ${span}。这些日志中没有因此发生的选举。`,
    advice: '检查它的磁盘和 CPU。',
  },
  'unstable-leadership': {
    says: ({ count, span, at }) =>
      `${count === 1 ? `${at} 之后领导者变更` : `领导者变更了 ${count} 次，每 ${span} 一次`}。从这些日志看不出原因。`,
    advice: '检查网络、磁盘和负载。',
  },
  'clock-difference': {
    says: ({ who, span }) => `时钟最多相差 ${span}${after('：', who)}。这不会引起选举；这里的时间已校正。`,
    advice: '用 NTP 校准时钟。',
  },
  'healthy-start': { says: ({ who, at }) => `正常启动：${who} 在 ${at} 当选，这些日志中没有故障。` },
};

export const SERVER_LOGS_ZH: Words<typeof SERVER_LOGS_EN> = {
  language: 'zh',
  title: '服务器日志',
  findings: FINDINGS,
  about: '查明真实的 etcd 集群为何失去领导者：打开各成员的日志，尽可能全部打开。',
  privacy: '任何内容都不会离开浏览器。',
  drop: '把日志文件拖放到这里',
  choose: '选择文件',
  chooseFolder: '选择文件夹',
  paste: '或粘贴日志内容',
  pasted: '粘贴的文本',
  kinds:
    '支持来自 journald、Docker、kubectl 或日志服务的 etcd 日志，可以是文件、文件夹或压缩包；也支持 etcd 的 Raft 状态跟踪（.ndjson）和 6.5840 实验的日志。',
  reading: (percent) => `正在读取：${percent} %`,
  cancel: '取消',

  problem: {
    empty: (lines) => `读取了 ${lines} 行，但没有一行来自 etcd 或 6.5840 实验。请打开 etcd 成员的日志。`,
    'no-fit': () => '符合该格式的行中没有候选人或领导者的信息。请将格式与日志中的一行对照。',
    'bad-link': () => '链接已损坏：无法读取其中的报告。请重新索取。',
    stopped: () => '读取日志的 worker 已停止，可能是内存不足。请只打开事故前后几小时的日志。',
  },

  refusal: {
    program: (name) => `这是 ${name} 的日志，目前还无法读取。只支持 etcd 和内嵌其 Raft 库的程序。`,
    groups: (names) =>
      `这些日志来自多个 Raft 组${after('：', names.slice(0, 5).join('、'))}${names.length > 5 ? '等' : ''}。它们的任期和投票互不相关。请每次只打开一个组或一个集群的日志。`,
  },

  certainty: {
    prefixed: (sentence) => `很可能：${sentence}`,
    shown: (who) => `日志已证实。${after('', who, ' 的日志可以说明原因。')}`,
    likely: (who) => `很可能如此，但尚未证实。${who === '' ? '所有成员更长时间的日志或主机的系统日志' : `${who} 当时的日志`}可以确定。`,
    unknown: (who) => `日志没有显示原因。${who === '' ? '各主机的系统日志' : `${who} 的日志`}或许可以说明。`,
    changeNothing: '先不要做任何更改：这些日志还不够。请先打开该成员的完整日志。',
  },

  input: {
    title: '文件',
    columns: ['文件', '读取行数', '已识别', '成员', '时间范围'],
    notEtcd: '没有 etcd 的日志行',
    unknownMember: '成员未知',
    empty: '空文件',
    document: (path) => `已跳过 ${path}：它是文档，不是日志。`,
    unread: (files) => `有 ${files} 个文件被跳过、不完整或无法识别，见下方“文件”。`,
    more: (files) => `另有 ${files} 个文件未列出。`,
  },

  markdown: { copy: '复制为 Markdown', copied: '已复制为 Markdown', title: '故障报告', columns: ['时间', '事件'] },

  format: {
    hint: '如果是实验的日志，请在下方描述其格式。',
    title: '6.5840：自定义的日志格式',
    label: '行格式',
    how: '复制日志中的一行，把会变化的部分换成花括号中的名称：{member} 是服务器的编号，{text} 是发生的事情；如果行中有时间和任期，则用 {time} 和 {term}；其他名称代表任意一个词。',
    line: '示例行',
    format: '格式',
    kept: '浏览器会记住这个格式。',
    bad: '格式中必须有 {member} 和 {text}，每个名称只能出现一次。',
  },

  other: '打开其他日志',
  missing: (who) => `缺少 ${who} 的日志，因此本报告可能不完整。`,
  quiet: '集群始终有领导者，这些日志中没有故障。',
  unclear: '从这些日志看不出发生了什么。',
  sawNoLeader: (who, at) => `${who} 自 ${at} 起没有看到领导者。`,
  cannotTell: '这些日志无法说明原因，也无法说明其他成员是否有领导者。',
  evidence: '作为依据的日志行',
  place: (file, line) => `${file}:${line}`,
  also: '其他发现',
  happened: '事件经过',
  earlier: '成员要等选举超时之后才能发现领导者失联，所以写入可能在此前一两秒就已失败。',
  clocks: (who, by, isAhead) => `${who} 的时钟${isAhead ? '快' : '慢'} ${by}；这里的时间已校正。`,
  scope: (members, lines) => `${members} · ${lines} 行`,
  localTime: '（日志所用的时区）',
  utc: 'UTC',

  timeline: {
    name: '时间线',
    leader: '领导者',
    none: '无领导者',
    cutOff: '被隔离',
    cutFrom: (who) => `与 ${who} 断开`,
    noLog: '无日志',
    is: {
      leader: '领导者',
      candidate: '候选人',
      'pre-candidate': '候选人',
      follower: '跟随者',
      down: '未运行',
      unknown: '未知',
    },
    shortened: '没有变化的时段已缩短。',
    span: (who, is, from, to) => `${who}：${is}，${from} 至 ${to}`,
  },

  event: {
    elected: (who, term, votes) => `${who} 在任期 ${term} 成为领导者${after('，投票者：', votes)}。`,
    'no-leader': (lasted) => (lasted === '' ? '直到日志结束都没有领导者。' : `没有领导者，持续 ${lasted}。`),
    'saw-no-leader': (who, lasted) => `${who} ${lasted === '' ? '直到其日志结束都' : `有 ${lasted} `}没有看到领导者。`,
    replaced: (who) => `${who} 的领导权立即转到另一个成员。`,
    started: (who) => `${who} 启动。`,
    ended: {
      killed: (who) => `${who} 没有留下最后的日志就结束了：崩溃或被终止。`,
      stopped: (who) => `${who} 被信号停止。`,
      crashed: (who) => `${who} 崩溃。`,
      refused: (who) => `${who} 拒绝启动。`,
      removed: (who) => `${who} 停止：它已不是成员。`,
    },
  },

  line: {
    begin: (who) => (who === '' ? '日志从这里开始。' : `${who} 的日志从这里开始。`),
    follower: (who, _other, term) => `${who} 在任期 ${term} 中是跟随者。`,
    'pre-candidate': (who, _other, term) => `${who} 在任期 ${term} 中是预候选人。`,
    candidate: (who, _other, term) => `${who} 在任期 ${term} 中是候选人。`,
    leader: (who, _other, term) => `${who} 在任期 ${term} 中成为领导者。`,
    campaign: (who) => `${who} 没有收到领导者的消息，发起选举。`,
    asked: (who, other, term) => `${who} 请求 ${other} 在任期 ${term} 中投票。`,
    unheard: (who, other, term) => `${who} 请求 ${other} 在任期 ${term} 中投票，但请求没有到达。`,
    cast: (who, other, term) => `${who} 在任期 ${term} 中投票给 ${other}。`,
    rejected: (who, other, term) => `${who} 在任期 ${term} 中拒绝投票给 ${other}。`,
    ignored: (who, other) => `${who} 忽略 ${other} 的投票请求：它仍能收到领导者的消息。`,
    granted: (who, other) => `${who} 收到 ${other} 的选票。`,
    denied: (who, other) => `${who} 得知 ${other} 拒绝投票给它。`,
    'higher-term': (who, other, term) => `${who} 从 ${other} 的消息中发现更高的任期 ${term}。`,
    'lower-term': (who, other, term) => `${who} 忽略 ${other} 来自过期任期 ${term} 的消息。`,
    'no-quorum': (who) => `领导者 ${who} 未收到多数派的响应，因此退位。`,
    follows: (who, other, term) => `${who} 在任期 ${term} 中跟随领导者 ${other}。`,
    'lost-leader': (who) => `${who} 失去了领导者。`,
    transfer: (who, other) => `${who} 把领导权转移给 ${other}。`,
    members: (who) => `${who} 应用了一个配置。`,
    restored: (who) => `${who} 的日志落后太多，收到一个快照。`,
    'no-space': (who) => `${who} 的数据库已满。`,
    cut: (who) => `测试断开了 ${who} 的网络。`,
    connected: (who) => `测试接通了 ${who} 的网络。`,
  },

  trace: {
    'vote-request': (who, other) => `${who} 收到 ${other} 的投票请求。`,
    entries: (who, other, entries) => `${who} 收到领导者 ${other} 发来的${entries}。`,
    'no-entries': (who, other) => `${who} 收到领导者 ${other} 发来的不含条目的追加请求。`,
    refuses: (who, other, _entries, last) => `${who} 拒绝领导者 ${other} 的追加请求：它没有匹配的条目 ${last}。`,
    heartbeats: (who) => `领导者 ${who} 发送心跳。`,
    appends: (who) => `领导者 ${who} 发送追加请求。`,
    sends: (who, other) => `${who} 向 ${other} 发送响应。`,
    heartbeat: (who, other) => `${who} 收到领导者 ${other} 的心跳。`,
    alive: (who, other) => `${who} 收到 ${other} 的心跳响应。`,
    matches: (who, other, _entries, last) => `${who} 得知 ${other} 已有截至 ${last} 的条目。`,
    'no-match': (who, other, _entries, last) => `${who} 得知 ${other} 没有匹配的条目 ${last}。`,
    proposed: (who, _other, entries) => `领导者 ${who} 追加${entries}。`,
    change: (who, _other, entries) => `领导者 ${who} 追加${entries}，内容是成员变更。`,
    saved: (who, _other, _entries, last) => `${who} 已持久化截至 ${last} 的条目。`,
    committed: (_who, _other, _entries, last) => `它的提交索引是 ${last}。`,
  },
  entries: (first, last) => (first === last ? `条目 ${last}` : `条目 ${first} 至 ${last}`),

  stage: {
    open: '逐步查看',
    name: '根据日志重建的真实集群',
    moment: '显示该事件',
    timeline: '时间',
    recorded: '这是已发生的记录，无法更改；日志中也没有“为什么”和分支所需的数据。如需尝试其他情况，请在模拟器中重放。',
    unknown: '日志只记录角色、任期和投票。各成员的日志条目、计时器、心跳和写入都是未知的。',
    unknownInTrace: '跟踪记录了角色、任期、投票、日志、提交索引和消息。计时器、预投票和条目的内容是未知的。',
    noLog: (who) => `${who}（没有日志）`,
    views: '视图',
  },

  share: {
    open: '分享',
    about: '链接包含发生的事件和时间，不包含日志原文。',
    neutral: '将名称和地址匿名化',
    link: '此报告的链接',
    long: (length) => `${length} 个字符：有些邮件和聊天程序会截断这么长的链接。`,
    tooLong: '事件太多，无法放入链接。请只打开事故前后几小时的日志。',
    noText: '此报告来自链接，其中没有日志原文。',
  },

  replay: {
    play: '在模拟器中重放',
    name: '模拟器中的同样故障',
    nodes: (names) => `节点：${names.map((name, i) => `${i + 1} 是 ${name}`).join('，')}。`,
    same: '模拟器选出的领导者与真实集群相同。',
    differs: (real, simulated) => `真实集群的领导者：${real}。模拟器中：${simulated}。选举超时是随机的，所以可能由另一个节点当选。`,
    shortened: '没有故障的较长时段已缩短。',
    fault: {
      crash: (who) => `${who} 宕机`,
      restart: (who) => `${who} 重启`,
      pause: (who) => `${who} 暂停`,
      resume: (who) => `${who} 恢复运行`,
      cut: (who) => `网络断开：${who}`,
      heal: (who) => `网络恢复：${who}`,
      transfer: (who) => `领导权转移：${who}`,
      'slow-disk': (who) => `磁盘变慢：${who}`,
      'fast-disk': (who) => `磁盘恢复：${who}`,
    },
  },

  sentences: (all) => all.join(''),
  and: (names) => names.join('、'),
  length: {
    milliseconds: (value) => `${value} 毫秒`,
    seconds: (value) => `${value} 秒`,
    minutes: (value) => `${value} 分钟`,
    hours: (value) => `${value} 小时`,
  },
};
