import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { CommandError } from './command.ts';

/** Returns the folder of the built page. Throws a CommandError if the page has not been built. */
export function builtPage(root: string): string {
  const folder = join(root, 'dist');
  if (!existsSync(join(folder, 'index.html'))) throw new CommandError('There is no dist/ to serve: run npm run build first.');
  return folder;
}
