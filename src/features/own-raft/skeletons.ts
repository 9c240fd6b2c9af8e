/** The files that `flotilla own --init` writes: the protocol loop is done, and the handlers are empty. */
import go from './programs/skeleton-go.txt?raw';
import python from './programs/skeleton-py.txt?raw';
import typescript from './programs/skeleton-ts.txt?raw';

interface Skeleton {
  readonly language: string;
  readonly extension: string;
  readonly text: string;
  /** Returns the command that checks the file. `program` is how the user starts `flotilla own`. */
  readonly command: (program: string, file: string) => string;
}

export const SKELETONS: readonly Skeleton[] = [
  { language: 'typescript', extension: 'ts', text: typescript, command: (program, file) => `${program} ${file}` },
  { language: 'python', extension: 'py', text: python, command: (program, file) => `${program} --exec "python3 ${file}"` },
  { language: 'go', extension: 'go', text: go, command: (program, file) => `go build -o raft ${file} && ${program} --exec ./raft` },
];
