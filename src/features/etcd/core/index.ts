/**
 * A whole etcd above a Raft core: what its server keeps and answers, and the terminal that people type into.
 *
 * From below: `store` has all revisions; `replica` applies log entries to it and is the same on every member; `server` is one member, with what
 * only it knows (watches, the time of leases, its database file); `client` looks for members as etcd's own does; `shell` runs command lines.
 * `member` is one etcd process on a simulated node, and `host` is the machine around it.
 */
export type { Answer, Call, Calls, CallType } from './api/calls.ts';
export type { EtcdError } from './api/errors.ts';
export { ERRORS, isError } from './api/errors.ts';
export type * from './api/requests.ts';
export type * from './api/responses.ts';
export type { Bytes } from './bytes.ts';
export { bytesOfText, textOfBytes } from './bytes.ts';
export type { Client, Watching } from './client/client.ts';
export { WATCH } from './client/client.ts';
export { RemoteClient } from './client/remote-client.ts';
export { NOTE_PREFIX } from './host/notes.ts';
export { nodeAt, urlOf } from './member/addresses.ts';
export type { Database } from './real/database.ts';
export { realDirectory, startCommands } from './real/directory.ts';
export type { FileProblem } from './real/files.ts';
export { FileError } from './real/files.ts';
export type { KeyPage, KeyQuery, ListedKey, RealStore } from './real/listing.ts';
export { defaultRevision, listKeys } from './real/listing.ts';
export type { RealEntry, RealLog, RealState } from './real/log.ts';
export { isSegment, joined, readRealLog } from './real/log.ts';
export type { MemberFiles, Stage } from './real/member-files.ts';
export type { Asked, RealRun, Step } from './real/replay.ts';
export { replay, replaying, writesBetween } from './real/replay.ts';
export type { OpenedSources } from './real/sources.ts';
export { isMemberFile, openSources } from './real/sources.ts';
export { clusterIdOf, memberIdOf } from './replica/ids.ts';
export type { Member, MemberContext } from './replica/members.ts';
export { encodeContext } from './replica/members.ts';
export type { Applied } from './replica/replica.ts';
export { Replica } from './replica/replica.ts';
export type { ServerConfig } from './server/config.ts';
export { DEFAULTS } from './server/config.ts';
export type { Peers } from './server/server.ts';
export { contextData, contextOf, Server } from './server/server.ts';
export type { Task } from './server/task.ts';
export type { WatchEvent, WatchRequest, WatchResponse } from './server/watches.ts';
export { WatchStream } from './server/watches.ts';
export { completionsOf } from './shell/etcdctl/complete.ts';
export { Job } from './shell/shell.ts';
export type { World } from './shell/world.ts';
export type { Change } from './store/change.ts';
export { prefixEnd } from './store/span.ts';
export type { Store } from './store/store.ts';
export type { EntryRequest } from './wire/entry.ts';
export { decodeEntry, encodeEntry } from './wire/entry.ts';
