/** `flotilla site DIR`: writes the page as static files for a course website. */
import { copyFileSync, existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { builtPage } from './built-page.ts';
import { atMost, CommandError, type CommandSpec, JSON_OPTION, messageOf, runCommand, UsageError } from './command.ts';
import type { Subcommand } from './main.ts';

const SITE = {
  name: 'site',
  summary: 'Writes the page as static files, for any web server and any path.',
  forms: ['[options] DIR'],
  options: {
    force: { type: 'boolean', about: 'writes into a folder that is not empty: replaces files of the same name and deletes nothing' },
    json: JSON_OPTION,
  },
  exitCodes: { 0: 'the files are written', 1: 'a file cannot be written' },
} as const satisfies CommandSpec;

export const COMMAND: Subcommand = {
  spec: SITE,
  run: (args, terminal, { root }) =>
    runCommand(SITE, args, terminal, ({ values, positionals }) => {
      atMost(1, positionals);
      const [folder = ''] = positionals;
      if (folder === '') throw new UsageError('A folder to write to is needed.');
      if (existsSync(folder) && !statSync(folder).isDirectory()) throw new UsageError(`${folder} is not a folder.`);
      if (existsSync(folder) && readdirSync(folder).length > 0 && !values.force)
        throw new UsageError(`${folder} is not empty. Choose another folder, or add --force.`);
      const result = { folder: resolve(folder), ...copyFiles(siteFiles(root), folder) };
      terminal.say(values.json ? JSON.stringify(result) : `${result.files} files, ${(result.bytes / 1e6).toFixed(1)} MB, in ${folder}`);
      return 0;
    }),
};

/** Returns the source of each file by its path in the site. Source maps are left out. */
function siteFiles(root: string): ReadonlyMap<string, string> {
  const page = builtPage(root);
  const names = readdirSync(page, { recursive: true, encoding: 'utf8' });
  const files = names.filter((name) => !name.endsWith('.map') && statSync(join(page, name)).isFile());
  return new Map(files.map((name) => [name, join(page, name)])).set('LICENSE.txt', join(root, 'LICENSE'));
}

function copyFiles(sources: ReadonlyMap<string, string>, folder: string): { readonly files: number; readonly bytes: number } {
  let bytes = 0;
  for (const [name, source] of sources) {
    const target = join(folder, name);
    try {
      mkdirSync(dirname(target), { recursive: true });
      copyFileSync(source, target);
    } catch (error) {
      throw new CommandError(`${target} cannot be written: ${messageOf(error)}.`);
    }
    bytes += statSync(source).size;
  }
  return { files: sources.size, bytes };
}
