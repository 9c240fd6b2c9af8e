/** Recognizes the lines in which somebody other than etcd reports that its process has ended. */

/** The process that a line reports as ended, as far as the line identifies it. */
export type Exit =
  /**
   * A unit of systemd, or a program that the kernel has killed. It may be etcd or anything else on the host.
   * `outOfMemory` is the line's text if it says that the process was killed for lack of memory.
   */
  | { readonly of: 'program'; readonly name: string; readonly pid?: number | undefined; readonly outOfMemory?: string | undefined }
  /** A container of Docker Compose. One of these names is the prefix of its own lines. */
  | { readonly of: 'container'; readonly names: readonly string[] }
  /** Whichever process has written the lines before this one. */
  | { readonly of: 'writer'; readonly pid?: number | undefined }
  /** The program in a shell's foreground. It may be one that only shows the log, such as journalctl. */
  | { readonly of: 'foreground' }
  /** Every process of the host. */
  | { readonly of: 'host' };

/** Most lines of a system's journal fail this test, which spares them the others. */
const HINT = /xited|ailed|Stopped|ucce|illed|reaped|Terminated|Aborted|fault|Bus error|^SIG|^-- /;

const UNIT = String.raw`([\w@.-]{1,99})\.service`;

/** Each pattern captures the name of the unit or the program. */
const OF_PROGRAM: readonly RegExp[] = [
  new RegExp(
    String.raw`^(?:.{0,200} )?${UNIT}: (?:[Mm]ain process exited|Failed with result|Deactivated successfully|Succeeded\.|Unit entered failed)`,
  ),
  new RegExp(`^(?:Unit|Stopped|Failed to start) ${UNIT}(?: entered failed state| - |\\.$)`),
  // Older versions of systemd give only the unit's description.
  /^(?:Stopped|Failed to start) (etcd\d?)(?: server| service| key.value store| - .{1,99})?\.$/i,
];

/** systemd's `status=9/KILL` alone does not say who sent the signal, or why. */
const OOM_RESULT = "Failed with result 'oom-kill'";

/** Only the kernel's out-of-memory killer writes these lines. */
const OF_KERNEL = /\b(?:Killed|reaped) process (\d{1,9}) \(([\w.-]{1,15})\)/;

const OF_CONTAINER = /^([\w.-]{1,99}) exited with code \d/;
/**
 * Compose 1 names a container PROJECT_SERVICE_NUMBER, and omits the project from its prefix. Only the first word is taken for the project,
 * because a second one may belong to another service, such as `init_etcd`.
 */
const OF_COMPOSE_1 = /^[^_]{1,99}_(.{1,99}_\d{1,4})$/;

const SIGNAL = '(?:Killed|Terminated|Aborted|Segmentation fault|Bus error)';
const OF_FOREGROUND = new RegExp(String.raw`^${SIGNAL}(?: \(core dumped\)|: \d{1,2})?$`);
/** A job of a shell, or a command of a script. The pattern captures the process id, which only a script gives, and the command. */
const OF_JOB = new RegExp(
  String.raw`^(?:\[\d{1,4}\][+-]?|\S{1,200} line \d{1,6}: {1,9}(\d{1,9})) {1,9}${SIGNAL}(?:: \d{1,2})? {1,30}(?:\(core dumped\) )?(.*)`,
);
/** Assignments may precede the program, and so may the commands that replace themselves with it. */
const ETCD_COMMAND = /^(?:(?:\w{1,99}=\S{0,500}|nohup|env|exec) ){0,50}(?:[^\s=]{0,200}\/)?etcd(?: |$)/;

/** The Go runtime begins its dump with the signal. */
const OF_RUNTIME = /^SIG(?:SEGV|BUS|ABRT|QUIT|ILL|FPE): [a-z -]{1,40}$/;
/** journalctl puts this line between two boots of the host. */
const OF_HOST = /^-- (?:Reboot|Boot [\da-f]{32}) --$/;

const ETCD_UNIT = /^(?:snap\.etcd\.)?etcd(?:-?\d{1,3}|-member|-server|@[\w.-]{1,60})?$/i;

export function exitIn(message: string): Exit | undefined {
  const text = message.trim();
  if (!HINT.test(text)) return undefined;
  for (const pattern of OF_PROGRAM) {
    const name = pattern.exec(text)?.[1];
    if (name !== undefined) return { of: 'program', name, outOfMemory: text.includes(OOM_RESULT) ? text : undefined };
  }
  const [, killedPid, killedName] = OF_KERNEL.exec(text) ?? [];
  if (killedName !== undefined) return { of: 'program', name: killedName, pid: Number(killedPid), outOfMemory: text };
  const container = OF_CONTAINER.exec(text)?.[1];
  if (container !== undefined) return { of: 'container', names: [container, ...(OF_COMPOSE_1.exec(container)?.slice(1) ?? [])] };
  if (OF_FOREGROUND.test(text)) return { of: 'foreground' };
  const [, jobPid, command = ''] = OF_JOB.exec(text) ?? [];
  if (ETCD_COMMAND.test(command)) return { of: 'writer', pid: jobPid === undefined ? undefined : Number(jobPid) };
  if (OF_RUNTIME.test(text)) return { of: 'writer' };
  return OF_HOST.test(text) ? { of: 'host' } : undefined;
}

/** Returns the id of the process that has ended, if the log gives it. `writerPid` is that of the process that wrote the line. */
export function pidOf(exit: Exit, writerPid: number | undefined): number | undefined {
  if (exit.of === 'program') return exit.pid;
  if (exit.of === 'writer') return exit.pid ?? writerPid;
  return exit.of === 'foreground' ? writerPid : undefined;
}

/** Returns true for the usual names of etcd itself, and false for helpers such as `etcd-backup`. */
export function isEtcdUnit(name: string): boolean {
  return ETCD_UNIT.test(name);
}
