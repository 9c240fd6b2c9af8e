/** Log files from the disk, in pieces: a file may be larger than a string can be. */
import { closeSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { decoderOf, LogReader, lineForm, type Place, type ReadLogs } from '#features/server-logs/core/index.ts';

const PIECE = 1_048_576;
/** What stands beside logs and is none. */
const OTHERS = /\.(?:md|svg|png|html|gz|zip|tar|tgz)$/;

/** The log files of a folder, by name. */
export function logFilesIn(folder: string): readonly string[] {
  const names = readdirSync(folder).filter((name) => !name.startsWith('.') && !OTHERS.test(name) && statSync(join(folder, name)).isFile());
  return names.sort().map((name) => join(folder, name));
}

/** The text of a file, piece by piece. */
function* piecesOf(path: string): Generator<string> {
  const file = openSync(path, 'r');
  try {
    const bytes = new Uint8Array(PIECE);
    let decoder: TextDecoder | undefined;
    for (let length = readSync(file, bytes); length > 0; length = readSync(file, bytes)) {
      decoder ??= decoderOf(bytes);
      yield decoder.decode(bytes.subarray(0, length), { stream: true });
    }
  } finally {
    closeSync(file);
  }
}

export function readLogs(paths: readonly string[], pattern: string | undefined, progress?: (text: string) => void): ReadLogs {
  const reader = new LogReader(Date.now() * 1_000, pattern === undefined ? undefined : lineForm(pattern));
  for (const path of paths) {
    reader.open(path);
    let mebibytes = 0;
    for (const piece of piecesOf(path)) {
      progress?.(`${mebibytes++} MiB of ${path}`);
      reader.feed(piece);
    }
  }
  return reader.end();
}

/** The text of some lines, each as `m1.log:97 …`. */
export function quoted(paths: readonly string[], places: readonly Place[]): readonly string[] {
  return places.map(({ file, line }) => {
    const path = paths[file] ?? '';
    let left = line;
    let rest = '';
    for (const piece of piecesOf(path)) {
      const lines = (rest + piece).split('\n');
      if (left < lines.length) return `${path.replace(/^.*[/\\]/, '')}:${line} ${lines[left - 1]}`;
      left -= lines.length - 1;
      rest = lines.at(-1) ?? '';
    }
    return `${path.replace(/^.*[/\\]/, '')}:${line} ${rest}`;
  });
}
