/** Writes the library's type declarations: only the files that its entries reach, with imports that any consumer can resolve. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';

const SPECIFIER = /(\bfrom |\bimport\(|^import )(['"])([.#][^'"]*)\2/gm;

/** `entries` are paths below src/, such as `library/raft.ts`. The output has the same layout below `outDir`. */
export function writeDeclarations(root, entries, outDir) {
  const { imports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const emitted = mkdtempSync(join(root, 'node_modules/.flotilla-types-'));
  try {
    emit(root, entries, emitted);
    const reached = new Set(entries);
    for (const file of reached) {
      const name = file.replace(/\.ts$/, '.d.ts');
      const text = readFileSync(join(emitted, name), 'utf8').replace(SPECIFIER, (_all, keyword, _quote, specifier) => {
        const target = specifier.startsWith('.') ? posix.join(posix.dirname(file), specifier) : imports[specifier]?.replace('./src/', '');
        if (target === undefined) throw new Error(`The public types of ${file} depend on ${specifier}.`);
        reached.add(target);
        return `${keyword}'./${posix.relative(posix.dirname(file), target).replace(/\.ts$/, '.js')}'`;
      });
      mkdirSync(dirname(join(outDir, name)), { recursive: true });
      writeFileSync(join(outDir, name), text);
    }
  } finally {
    rmSync(emitted, { recursive: true, force: true });
  }
}

function emit(root, entries, outDir) {
  const config = {
    extends: join(root, 'tsconfig.json'),
    compilerOptions: {
      noEmit: false,
      incremental: false,
      declaration: true,
      emitDeclarationOnly: true,
      rootDir: join(root, 'src'),
      outDir,
    },
    include: [join(root, 'src/**/*.d.ts')],
    exclude: [join(root, 'src/pure-globals.d.ts')],
    files: entries.map((entry) => join(root, 'src', entry)),
  };
  writeFileSync(join(outDir, 'tsconfig.json'), JSON.stringify(config));
  execFileSync(process.execPath, [join(root, 'node_modules/typescript/bin/tsc'), '-p', outDir], { stdio: ['ignore', 2, 2] });
}
