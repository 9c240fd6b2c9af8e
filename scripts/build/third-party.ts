/** Writes THIRD-PARTY.txt into a build: the licence of every package whose code or fonts the bundler included. */
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin } from 'vite';

export const NOTICES = 'THIRD-PARTY.txt';

const CREDITS = `Flotilla implements the Raft consensus algorithm, which Diego Ongaro and John
Ousterhout published in "In Search of an Understandable Consensus Algorithm"
(2014), https://raft.github.io/raft.pdf.

Flotilla's Raft core is a reimplementation of etcd's. It was built to a
description of etcd's behaviour that was derived from etcd's source, and it is
tested against recordings of etcd. Its API names, messages and file formats
follow etcd's on purpose.

etcd and its Raft library are Copyright The etcd Authors, and are licensed under
the Apache License, Version 2.0, https://www.apache.org/licenses/LICENSE-2.0.
Source: https://github.com/etcd-io/etcd and https://github.com/etcd-io/raft

Flotilla is not affiliated with or endorsed by the etcd project or the authors
of the Raft paper.`;

const MIT_TERMS = `Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in
all copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN
THE SOFTWARE.`;

/** Vite bundles each worker separately, before it writes the main bundle. Pass `workers` to `worker.plugins` and `main` to `plugins`. */
export function thirdParty(): { readonly main: Plugin; readonly workers: () => Plugin[] } {
  const modules = new Set<string>();
  const renderChunk: Plugin['renderChunk'] = (_code, chunk) => {
    for (const [id, { renderedLength }] of Object.entries(chunk.modules)) if (renderedLength > 0) modules.add(id);
    return null;
  };
  return {
    workers: () => [{ name: 'third-party-in-worker', renderChunk }],
    main: {
      name: 'third-party',
      renderChunk,
      generateBundle(_options, bundle) {
        // Fonts are assets, not modules.
        for (const file of Object.values(bundle))
          if (file.type === 'asset') for (const name of file.originalFileNames) modules.add(resolve(name));
        this.emitFile({ type: 'asset', fileName: NOTICES, source: notices(modules) });
      },
    },
  };
}

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
  readonly repository?: string | { readonly url?: string };
}

/** Returns the credits, and the notices of the packages that contain the given module files, each once, sorted by name. */
export function notices(modules: Iterable<string>): string {
  const folders = [...modules].flatMap((id) => /^[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll('\\', '/')) ?? []);
  const parts = new Set([...new Set(folders)].map(noticeOf));
  return `${CREDITS}\n\nFlotilla is made with these libraries.\n\n${[...parts].sort().join(`\n\n${'-'.repeat(80)}\n\n`)}\n`;
}

function noticeOf(folder: string): string {
  const {
    name,
    version,
    license = 'see below',
    author,
    repository,
  } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
  const source = typeof repository === 'string' ? repository : repository?.url;
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|copying|notice)/i.test(file));
  const texts = files.map((file) => readFileSync(join(folder, file), 'utf8').trim());
  // sirv and @polka/url declare the MIT licence and their author, but ship no licence file.
  if (texts.length === 0 && license === 'MIT' && author !== undefined)
    texts.push(`Copyright (c) ${typeof author === 'string' ? author : author.name}\n\n${MIT_TERMS}`);
  if (texts.length === 0) throw new Error(`${folder} has no licence to copy`);
  return [`${name} ${version} (${license})${source === undefined ? '' : `\nSource: ${source}`}`, ...texts].join('\n\n');
}
