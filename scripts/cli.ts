/** The entry of `npm run scenario`, `npm run chaos` and the other subcommands in a checkout. */
import { externalFolders, recordingFolder } from '#recordings';
import { main } from '../src/cli/main.ts';

const TRANSCRIPT_SETS = ['raft-generated', 'raft-extended', 'etcd-stories', 'etcd-random', 'etcdctl'] as const;

void main({
  entry: import.meta.url,
  root: process.cwd(),
  defaultTranscripts: () => [...TRANSCRIPT_SETS.map(recordingFolder), ...externalFolders('transcripts')],
});
