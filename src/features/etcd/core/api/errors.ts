/** The errors of etcd calls: the gRPC code and etcd's exact message. */

/** gRPC's codes and their numbers. */
export const ERROR_CODES = {
  Unknown: 2,
  InvalidArgument: 3,
  DeadlineExceeded: 4,
  NotFound: 5,
  ResourceExhausted: 8,
  FailedPrecondition: 9,
  OutOfRange: 11,
  Unavailable: 14,
  DataLoss: 15,
} as const;

type ErrorCode = keyof typeof ERROR_CODES;

export interface EtcdError {
  readonly code: ErrorCode;
  readonly text: string;
}

const etcd = (code: ErrorCode, text: string): EtcdError => ({ code, text: `etcdserver: ${text}` });

export const ERRORS = {
  emptyKey: etcd('InvalidArgument', 'key is not provided'),
  keyNotFound: etcd('InvalidArgument', 'key not found'),
  valueProvided: etcd('InvalidArgument', 'value is provided'),
  leaseProvided: etcd('InvalidArgument', 'lease is provided'),
  tooManyOperations: etcd('InvalidArgument', 'too many operations in txn request'),
  duplicateKey: etcd('InvalidArgument', 'duplicate key given in txn request'),
  requestTooLarge: etcd('InvalidArgument', 'request is too large'),
  badMemberUrls: etcd('InvalidArgument', 'given member URLs are invalid'),
  compacted: etcd('OutOfRange', 'mvcc: required revision has been compacted'),
  futureRevision: etcd('OutOfRange', 'mvcc: required revision is a future revision'),
  leaseTtlTooLarge: etcd('OutOfRange', 'too large lease TTL'),
  noSpace: etcd('ResourceExhausted', 'mvcc: database space exceeded'),
  tooManyRequests: etcd('ResourceExhausted', 'too many requests'),
  leaseNotFound: etcd('NotFound', 'requested lease not found'),
  memberNotFound: etcd('NotFound', 'member not found'),
  leaseExists: etcd('FailedPrecondition', 'lease already exists'),
  memberExists: etcd('FailedPrecondition', 'member ID already exist'),
  peerUrlsExist: etcd('FailedPrecondition', 'Peer URLs already exists'),
  notLearner: etcd('FailedPrecondition', 'can only promote a learner member'),
  learnerNotReady: etcd('FailedPrecondition', 'can only promote a learner member which is in sync with leader'),
  tooManyLearners: etcd('FailedPrecondition', 'too many learner members in cluster'),
  notEnoughStarted: etcd('FailedPrecondition', 're-configuration failed due to not enough started members'),
  notLeader: etcd('FailedPrecondition', 'not leader'),
  badTransferee: etcd('FailedPrecondition', 'bad leader transferee'),
  notForLearners: etcd('FailedPrecondition', 'rpc not supported for learner'),
  noLeader: etcd('Unavailable', 'no leader'),
  leaderChanged: etcd('Unavailable', 'leader changed'),
  timedOut: etcd('Unavailable', 'request timed out'),
  timedOutByLeaderFailure: etcd('Unavailable', 'request timed out, possibly due to previous leader failure'),
  timedOutByConnection: etcd('Unavailable', 'request timed out, possibly due to connection lost'),
  unhealthy: etcd('Unavailable', 'unhealthy cluster'),
  corrupt: etcd('DataLoss', 'corrupt cluster'),
  electionNoLeader: { code: 'Unknown', text: 'election: no leader' },
  electionNotLeader: { code: 'Unknown', text: 'election: not leader' },
} as const satisfies Record<string, EtcdError>;

export function isError(answer: object): answer is EtcdError {
  return 'code' in answer;
}
