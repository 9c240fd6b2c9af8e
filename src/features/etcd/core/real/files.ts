/** Shared definitions for the readers of a real etcd's files: random access, progress and errors. */

export interface ReadableFile {
  /** Without folders. */
  readonly name: string;
  readonly size: number;
  /** Returns exactly these bytes, which must lie within the file. */
  read(offset: number, length: number): Promise<Uint8Array>;
}

/** Called between pieces of work, and awaited. Throwing cancels the work. */
export type Progress = (done: number, total: number) => void | Promise<void>;

/** Why files were not read, or not to their end. */
export interface FileProblem {
  readonly code: /** None of the files is a WAL segment or a database. */
    | 'no-segment'
    /** The segment before `file` is missing. */
    | 'missing-segment'
    /** Two segments with the same number or of different members, or two databases. */
    | 'two-members'
    /** The record or page at `offset` is invalid. */
    | 'damaged'
    /** The log has no entries. */
    | 'empty'
    /** The file system refused. */
    | 'unreadable'
    /** The link that carried the log is incomplete. */
    | 'bad-link'
    /** Neither meta page of the database is valid. */
    | 'bad-meta'
    | 'bad-version'
    /** The database ends at `offset`, before its last page or within its checksum. */
    | 'truncated'
    /** The SHA-256 checksum at the end of a snapshot file does not match. */
    | 'bad-checksum'
    /** A bbolt file without etcd's buckets. */
    | 'not-etcd';
  readonly file: string;
  /** In bytes. */
  readonly offset: number;
}

export class FileError extends Error {
  readonly problem: FileProblem;

  constructor(code: FileProblem['code'], file: string, offset = 0) {
    super(`${file}: ${code} at byte ${offset}`);
    this.problem = { code, file, offset };
  }
}
