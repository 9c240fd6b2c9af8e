/** The programs that need a machine: the etcd server, its offline tool, and the few file commands that backups require. */
import { bytesOfText } from '../../bytes.ts';
import type { EtcdHost } from '../../host/host.ts';
import type { Task } from '../../server/task.ts';
import type { Process, Program } from '../world.ts';
import { etcd, pkill } from './etcd.ts';
import { etcdutl } from './etcdutl.ts';
import { cp, ls, mv, rm, scp } from './file-tools.ts';

const PROGRAMS: Readonly<Record<string, (process: Process, host: EtcdHost) => Task<number> | number>> = {
  cp,
  etcd,
  etcdutl,
  ls,
  mv,
  pkill,
  rm,
  scp,
};

export const MACHINE_PROGRAMS: ReadonlyMap<string, Program> = new Map(
  Object.entries(PROGRAMS).map(([name, program]): [string, Program] => [
    name,
    function* (process) {
      const { host } = process.world;
      if (host === undefined) {
        process.stderr.writeLine(bytesOfText(`${name}: this shell has no machine`));
        return 1;
      }
      const exit = program(process, host);
      return typeof exit === 'number' ? exit : yield* exit;
    },
  ]),
);
