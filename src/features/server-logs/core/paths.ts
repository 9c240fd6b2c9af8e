/** Derives the writer of a log file from its path. */

/** Extensions, and the suffixes that rotation and compression add. */
const SUFFIX = /(?:\.(?:log|txt|json|jsonl|ndjson|csv|tsv|out|err)(?:[.-]\d[\d.T_-]{0,30})?)?(?:\.gz)?$/i;

/** Stems that tools give to the log of any member, also with the suffix of a rotation. */
const GENERIC = /^(?:current|previous|etcd|logs?|messages|syslog|journal|stdout|stderr|output|out|all)(?:\.\d{1,8}|-\d{8})?$/i;

/** The kubelet numbers the logs of a container's restarts: `0.log`, `1.log`. */
const isGeneric = (name: string): boolean => name === '' || /^\d{1,3}\.log/i.test(name) || GENERIC.test(stemOf(name));

/** `m1.log.2.gz` gives `m1`. */
export const stemOf = (name: string): string => name.replace(SUFFIX, '');

/** The folders of a path, followed by the stem of its file name unless any member's log could have that name. */
export function pathWords(path: string): readonly string[] {
  const folders = path.split(/[/\\]/);
  const name = folders.pop() ?? '';
  return isGeneric(name) ? folders : [...folders, stemOf(name)];
}

/** The stem of the file name, unless any member's log could have that name. */
export function fileLabel(path: string): string | undefined {
  const name = path.replace(/^.*[/\\]/, '');
  return isGeneric(name) ? undefined : stemOf(name);
}

/** Returns a key that the files of one rotated log share. `wrapper` is the writer's name according to a log collector. */
export const sourceOf = (path: string | undefined, wrapper = ''): string => `${pathWords(path ?? '').join('/')} ${wrapper}`;
