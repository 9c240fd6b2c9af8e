/** Loads the programs of all built-in scenarios. `fetchProgram` needs Vite's glob imports, which Playwright lacks. */
import type { Program } from '#node';

export async function loadPrograms(): Promise<Program> {
  const { PROGRAM } = await import('../../src/features/etcd/core/program.ts');
  const { PAPER_PROGRAM } = await import('../../src/features/own-raft/core/paper/program.ts');
  return { ...PROGRAM, ...PAPER_PROGRAM };
}
