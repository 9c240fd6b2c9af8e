/** Logs that cannot be analyzed: those of other Raft implementations, and those of programs with many Raft groups. */

const PROGRAMS: readonly (readonly [name: string, sign: RegExp])[] = [
  ['Consul', /\bagent\.(?:server|client|leader)\b|\] {1,3}consul[.:]|\bconsul\[\d/],
  ['Vault', /\b(?:storage|ha)\.raft\b|\] {1,3}core(?:\.[\w.-]{1,40})?: |\bvault\[\d|"@module": ?"core"/],
  ['Nomad', /\bnomad\.(?:raft|fsm|heartbeat|autopilot)\b|\] {1,3}nomad: |\bnomad\[\d|"@module": ?"nomad"/],
  ['Kafka', /\borg\.apache\.kafka\.|\(kafka\.\w|\[(?:RaftManager|QuorumController|BrokerServer|KafkaServer) (?:id|nodeId)=/],
  ['ZooKeeper', /\borg\.apache\.zookeeper\.|\bQuorumPeer\b/],
  ['TiKV', /\[(?:raft|peer)\.rs:\d/],
  [
    'HashiCorp Raft (Consul, Vault or Nomad)',
    /\braft: (?:Node at |entering \w{1,9} state|[Hh]eartbeat timeout |[Ee]lection won|[Ff]ailed to contact)/,
  ],
];

/** The program that wrote a line that is not etcd's, if it is a known one. */
export function programOf(text: string): string | undefined {
  return PROGRAMS.find(([, sign]) => sign.test(text))?.[0];
}

/** Whether the name stands for a library, so that a later line may name the program itself. */
export const isLibrary = (program: string): boolean => program === PROGRAMS.at(-1)?.[0];

/** The Raft group that a line names: `[group 4]`, `[region_id=12]`, or CockroachDB's `[n1,s1,r12/3:…]`. */
export function groupIn(text: string): string | undefined {
  const found = /\b(?:group|region|range|shard|partition)(?:[_-]?id)?[ =:]{1,2}"?([\w-]{1,40})|[[,]r(\d{1,12})\/\d/i.exec(text);
  return found?.[1] ?? found?.[2];
}
