/** `npm run transcripts`: runs the transcripts command. Without arguments, it replays all recorded transcripts and etcd's own if present. */
import { externalFolders, recordingFolder } from '#recordings';

const SETS = ['raft-generated', 'raft-extended', 'etcd-stories', 'etcd-random', 'etcdctl'] as const;

if (process.argv.length === 2) process.argv.push(...SETS.map(recordingFolder), ...externalFolders('transcripts'));
await import('../src/cli/transcripts.ts');
