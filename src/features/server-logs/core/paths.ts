/** What the path of a log file says about its writer. */

/** Extensions, and the suffixes that rotation and compression add. */
const SUFFIX = /(?:\.(?:log|txt|json|jsonl|ndjson|csv|tsv|out|err)(?:[.-]\d[\d.T_-]{0,30})?)?(?:\.gz)?$/;

/** Names that tools give to the log of any member. */
const GENERIC =
  /^(?:\d{1,3}(?=\.log)|(?:current|previous|etcd|logs?|messages|syslog|journal|stdout|stderr|output|out|all)(?:[.-]\d{1,8})?(?:\.|$))/i;

/** `m1.log.2.gz` gives `m1`. */
export const stemOf = (name: string): string => name.replace(SUFFIX, '');

/** The folders of a path, followed by the stem of its file name unless any member's log could have that name. */
export function pathWords(path: string): readonly string[] {
  const folders = path.split(/[/\\]/);
  const name = folders.pop() ?? '';
  return name === '' || GENERIC.test(name) ? folders : [...folders, stemOf(name)];
}

/** The stem of the file name, unless any member's log could have that name. */
export function fileLabel(path: string): string | undefined {
  const name = path.replace(/^.*[/\\]/, '');
  return name === '' || GENERIC.test(name) ? undefined : stemOf(name);
}
