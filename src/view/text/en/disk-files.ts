/** English: a node's directory, downloaded and loaded. */

import type { NodeId } from '#raft';
import { whole } from '../whole.ts';

const kilobytes = (bytes: number) => `${whole(Math.round(bytes / 1_024))} KB`;
const count = (files: number) => (files === 1 ? 'one file' : `${whole(files)} files`);

export const DISK_FILES_EN = {
  title: 'Files',
  download: 'Download data directory',
  downloaded: (name: string) => `Saved ${name}. Its wal directory uses etcd’s file format.`,
  nothing: (id: NodeId) => `Node ${id} has not written any files yet.`,
  loadDirectory: 'Load a directory…',
  loadFiles: 'Load files or an archive…',
  drop: (id: NodeId) => `Or drop them here to replace the disk of node ${id}.`,
  mustBeDown: (id: NodeId) => `Crash node ${id} first: the disk of a running node cannot be replaced.`,
  isLost: (id: NodeId) => `The disk of node ${id} is lost. Add a new node instead.`,
  reading: 'Reading…',
  loaded: (id: NodeId, files: number, leftOut: number) =>
    `Loaded ${count(files)} as the disk of node ${id}.${leftOut === 0 ? '' : ` Skipped ${count(leftOut)} that the log does not need.`} Restart the node to recover from them.`,
  loadedOne: (id: NodeId, leftOut: number) =>
    `Loaded one file as the disk of node ${id}.${leftOut === 0 ? '' : ` Skipped ${count(leftOut)} that the log does not need.`} Restart the node to recover from it.`,
  problem: {
    'no-log': () => 'None of these files is a WAL segment. Segments have names like 0000000000000000-0000000000000000.wal.',
    'too-many': (detail: string, limits: { readonly diskFiles: number }) =>
      `There are ${detail} segments and snapshots; a run can hold at most ${limits.diskFiles}.`,
    twice: (detail: string) => `${detail} occurs twice. Choose the directory of a single member.`,
    'bad-path': (detail: string) => `The path of ${detail} points outside its folder; no file was loaded.`,
    'file-too-large': (detail: string, limits: { readonly diskFileBytes: number }) =>
      `${detail} is larger than ${kilobytes(limits.diskFileBytes)}, the maximum for one file.`,
    'all-too-large': (_detail: string, limits: { readonly diskFilesBytes: number }) =>
      `These files are larger than ${kilobytes(limits.diskFilesBytes)} in total, including the zeros at their ends.`,
    'too-much': (_detail: string, limits: { readonly loadedBytes: number }) =>
      `These files are larger than ${kilobytes(limits.loadedBytes)} in total, the maximum that a run and its links can hold.`,
    'bad-archive': (detail: string) => `${detail} is not an archive, or it is damaged.`,
    unreadable: () => 'The browser could not read these files.',
  },
};
