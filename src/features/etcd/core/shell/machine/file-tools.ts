/** ls, rm, mv, cp and scp, as far as backups and data directories need them. */
import type { NodeId } from '#raft';
import { bytesOfText } from '../../bytes.ts';
import { FileError, type Files, normalPath } from '../../host/files.ts';
import type { EtcdHost } from '../../host/host.ts';
import { machineNamed } from '../../member/addresses.ts';
import type { Task } from '../../server/task.ts';
import { optionsOf, UsageError } from '../options.ts';
import type { Process } from '../world.ts';

const MISSING = 'No such file or directory';

/** Returns the exit code. `subject` starts the error message. */
function attempt({ stderr }: Process, subject: string, action: () => void): number {
  try {
    action();
    return 0;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    stderr.writeLine(bytesOfText(`${subject}: ${error.message}`));
    return 1;
  }
}

export function ls(process: Process, { files }: EtcdHost): number {
  const { given, rest } = optionsOf(process.args, { flags: '1l' });
  const print = (name: string, path: string) => {
    const isFile = files.kindOf(path) === 'file';
    const details = given.has('l') ? `${isFile ? '-' : 'd'} ${String(isFile ? files.read(path).length : '').padStart(9)} ` : '';
    process.stdout.writeLine(bytesOfText(details + name));
  };
  const exits = (rest.length === 0 ? ['.'] : rest).map((path) =>
    attempt(process, `ls: cannot access '${path}'`, () => {
      const kind = files.kindOf(path);
      if (kind === undefined) throw new FileError(MISSING);
      if (kind === 'file') print(path, path);
      else for (const name of files.list(path)) print(name, `${path}/${name}`);
    }),
  );
  return exits.includes(1) ? 2 : 0;
}

export function rm(process: Process, { files }: EtcdHost): number {
  const { given, rest } = optionsOf(process.args, { flags: 'rRf', long: { recursive: 'r', force: 'f' } });
  if (rest.length === 0) throw new UsageError('missing operand');
  const exits = rest.map((path) =>
    attempt(process, `rm: cannot remove '${path}'`, () => {
      const kind = files.kindOf(path);
      if (/[*?]/.test(path)) throw new FileError('wildcards are not supported here');
      if (kind === undefined && !given.has('f')) throw new FileError(MISSING);
      if (kind === 'directory' && !given.has('r') && !given.has('R')) throw new FileError('Is a directory');
      if (['', '/'].includes(normalPath(path))) throw new FileError('refusing to remove the working or the root directory');
      files.remove(path);
    }),
  );
  return Math.max(...exits);
}

export function mv(process: Process, { files }: EtcdHost): number {
  const [from, to] = twoOperands(process);
  return attempt(process, `mv: cannot move '${from}' to '${to}'`, () => {
    if (files.kindOf(from) === undefined) throw new FileError(MISSING);
    files.rename(from, targetOf(files, from, to));
  });
}

export function cp(process: Process, { files }: EtcdHost): number {
  const { given, rest } = optionsOf(process.args, { flags: 'arR', long: { archive: 'a', recursive: 'r' } });
  const [from, to] = twoOperands({ args: ['--', ...rest] });
  return attempt(process, `cp: cannot copy '${from}' to '${to}'`, () => {
    const target = targetOf(files, from, to);
    if (given.size > 0 && files.kindOf(from) === 'directory') files.copy(from, target);
    else files.write(target, files.read(from));
  });
}

/** `scp backup.db n2:`, `scp n1:backup.db .` */
export function* scp(process: Process, host: EtcdHost): Task<number> {
  const [from, to] = twoOperands(process);
  const [source, target] = [placeOf(from, host), placeOf(to, host)];
  const read = yield* host.remoteFiles.request(source.node, { path: source.path });
  const written =
    'error' in read
      ? read
      : yield* host.remoteFiles.request(target.node, { path: target.path, name: baseName(source.path), content: read.content });
  if (!('error' in written)) return 0;
  process.stderr.writeLine(bytesOfText(`scp: ${'error' in read ? from : to}: ${written.error}`));
  return 1;
}

function placeOf(operand: string, { config, machines }: EtcdHost): { readonly node: NodeId; readonly path: string } {
  const [, name, path = operand] = /^(?:[^@/:]+@)?([^/:]+):(.*)$/s.exec(operand) ?? [];
  const node = name === undefined || name === 'localhost' ? config.id : machineNamed(name);
  if (node === undefined || node > machines) throw new UsageError(`Could not resolve hostname ${name}`);
  return { node, path };
}

function twoOperands({ args }: Pick<Process, 'args'>): readonly [string, string] {
  const [from, to, ...more] = optionsOf(args, {}).rest;
  if (from === undefined || to === undefined || more.length > 0) throw new UsageError('expected one source and one destination');
  return [from, to];
}

function baseName(path: string): string {
  return normalPath(path).split('/').at(-1) ?? '';
}

function targetOf(files: Files, from: string, to: string): string {
  return files.kindOf(to) === 'directory' ? `${to}/${baseName(from)}` : to;
}
