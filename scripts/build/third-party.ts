/** Writes THIRD-PARTY.txt beside the page: the notices that the libraries in it ask for wherever a copy goes. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin } from 'vite';

const ROOT = resolve(import.meta.dirname, '../..');

export const NOTICES = 'THIRD-PARTY.txt';

export function thirdParty(): Plugin {
  return {
    name: 'third-party',
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: NOTICES, source: notices() });
    },
  };
}

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

/** All that `dependencies` bring, each once, by name. */
export function notices(): string {
  const found = new Map<string, string>();
  const add = (name: string, from: string) => {
    const folder = folderOf(name, from);
    if (found.has(folder)) return;
    const manifest = manifestIn(folder);
    found.set(folder, `${manifest.name} ${manifest.version} (${manifest.license ?? 'see below'})\n\n${licenceIn(folder)}`);
    for (const next of Object.keys(manifest.dependencies ?? {})) add(next, folder);
  };
  for (const name of Object.keys(manifestIn(ROOT).dependencies ?? {})) add(name, ROOT);
  return `Flotilla is made with these libraries.\n\n${[...found.values()].sort().join(`\n\n${'-'.repeat(80)}\n\n`)}\n`;
}

/** Where a package finds another one: beside itself or further up. */
function folderOf(name: string, from: string): string {
  const folder = join(from, 'node_modules', name);
  if (existsSync(folder)) return folder;
  const up = resolve(from, '..');
  if (up === from) throw new Error(`${name} is not installed`);
  return folderOf(name, up);
}

function manifestIn(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
}

function licenceIn(folder: string): string {
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
  if (files.length === 0) throw new Error(`${folder} has no licence to copy`);
  return files.map((file) => readFileSync(join(folder, file), 'utf8').trim()).join('\n\n');
}
