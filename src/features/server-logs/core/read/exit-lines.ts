/** Recognizes the lines in which somebody other than etcd reports that its process has ended. */

/** The process that a line reports as ended, as far as the line identifies it. */
export type Exit =
  /** A unit of systemd, or a program that the kernel has killed. It may be etcd or anything else on the host. */
  | { readonly of: 'program'; readonly name: string }
  /** A service of Docker Compose, whose name is also the prefix of its own lines. */
  | { readonly of: 'container'; readonly name: string }
  /** Whichever process has written the lines before this one. */
  | { readonly of: 'writer' };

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
  /\b(?:Killed|reaped) process \d{1,9} \(([\w.-]{1,15})\)/,
];

const OF_CONTAINER = /^([\w.-]{1,99}) exited with code \d/;

const OF_WRITER: readonly RegExp[] = [
  // The shell's notice, alone or with the job and its command.
  /^(?:Killed|Terminated|Aborted|Segmentation fault|Bus error)(?: \(core dumped\)|: \d{1,2})?$/,
  /^(?:\[\d{1,4}\][+-]?|\S{1,200} line \d{1,6}: {1,9}\d{1,9}) {1,9}(?:Killed|Terminated|Aborted|Segmentation fault|Bus error)\b.{0,200}\betcd(?: |$)/,
  // The Go runtime begins its dump with the signal.
  /^SIG(?:SEGV|BUS|ABRT|QUIT|ILL|FPE): [a-z -]{1,40}$/,
  // journalctl puts this line between two boots of the host.
  /^-- (?:Reboot|Boot [\da-f]{32}) --$/,
];

const ETCD_UNIT = /^(?:snap\.etcd\.)?etcd(?:-?\d{1,3}|-member|-server|@[\w.-]{1,60})?$/i;

export function exitIn(message: string): Exit | undefined {
  const text = message.trim();
  if (!HINT.test(text)) return undefined;
  for (const pattern of OF_PROGRAM) {
    const name = pattern.exec(text)?.[1];
    if (name !== undefined) return { of: 'program', name };
  }
  const container = OF_CONTAINER.exec(text)?.[1];
  if (container !== undefined) return { of: 'container', name: container };
  return OF_WRITER.some((pattern) => pattern.test(text)) ? { of: 'writer' } : undefined;
}

/** Returns true for the usual names of etcd itself, and false for helpers such as `etcd-backup`. */
export function isEtcdUnit(name: string): boolean {
  return ETCD_UNIT.test(name);
}
