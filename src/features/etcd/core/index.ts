/**
 * A whole etcd above a Raft core: what its server keeps and answers, and the terminal that people type into.
 *
 * From below: `store` has all revisions; `replica` applies log entries to it and is the same on every member; `server` is one member, with what
 * only it knows (watches, the time of leases, its database file); `client` looks for members as etcd's own does; `shell` runs command lines.
 * `member` is one etcd process on a simulated node, and `host` is the machine around it.
 */
export type * from './api/requests.ts';
export type * from './api/responses.ts';
export type { Bytes } from './bytes.ts';
export { bytesOfText, textOfBytes } from './bytes.ts';
export { WATCH } from './client/client.ts';
export { NOTE_PREFIX } from './host/notes.ts';
export { nodeAt } from './member/addresses.ts';
export type { Database } from './real/database.ts';
export { realDirectory, startCommands } from './real/directory.ts';
export type { FileProblem } from './real/files.ts';
export { FileError } from './real/files.ts';
export type { KeyPage, KeyQuery, ListedKey, RealStore } from './real/listing.ts';
export { defaultRevision, listKeys } from './real/listing.ts';
export type { RealLog } from './real/log.ts';
export { joined, readRealLog } from './real/log.ts';
export type { MemberFiles, Stage } from './real/member-files.ts';
export type { Asked, RealRun, Step } from './real/replay.ts';
export { replay, writesBetween } from './real/replay.ts';
export type { OpenedSources } from './real/sources.ts';
export { isMemberFile, openSources } from './real/sources.ts';
export type { MemberContext } from './replica/members.ts';
export { Replica } from './replica/replica.ts';
export type { Task } from './server/task.ts';
export { WatchStream } from './server/watches.ts';
export { completionsOf } from './shell/etcdctl/complete.ts';
export type { Change } from './store/change.ts';
export { prefixEnd } from './store/span.ts';
export type { EntryRequest } from './wire/entry.ts';
export { encodeEntry } from './wire/entry.ts';
