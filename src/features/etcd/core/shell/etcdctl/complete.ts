/** What the Tab key makes of a line that is being typed: names of commands and flags of etcdctl. */
import { ETCD_FLAGS } from '../machine/etcd-flags.ts';
import { RESTORE_FLAGS } from '../machine/etcdutl.ts';
import { GLOBAL_FLAGS } from './cli.ts';
import { COMMANDS, type Command, type Commands } from './etcdctl.ts';

const ROOT: Command = { summary: '', commands: { etcdctl: { summary: '', commands: COMMANDS } } };
/** These complete only after their full name, so that `e` and Tab still give `etcdctl`. */
const OTHERS: Commands = {
  etcd: { summary: '', flags: Object.entries(ETCD_FLAGS).map(([name, kind]) => ({ name, kind })) },
  etcdutl: {
    summary: '',
    commands: { snapshot: { summary: '', commands: { status: { summary: '' }, restore: { summary: '', flags: RESTORE_FLAGS } } } },
  },
};

/** All words that the last one of `line` can become; none where nothing is known. */
export function completionsOf(line: string): readonly string[] {
  const words = line
    .split(/[|;&(\n]/)
    .at(-1)
    ?.trimStart()
    .split(/\s+/) ?? [''];
  const begun = words.at(-1) ?? '';
  const isOther = words.length > 1 && Object.hasOwn(OTHERS, words[0] ?? '');
  let command: Command = isOther ? { summary: '', commands: OTHERS } : ROOT;
  for (const word of words.slice(0, -1)) if (!word.startsWith('-')) command = command.commands?.[word] ?? command;
  if (begun.startsWith('-') && command !== ROOT)
    return [...(command.flags ?? []), ...(isOther ? [] : GLOBAL_FLAGS)]
      .map(({ name }) => `--${name}`)
      .filter((name) => name.startsWith(begun));
  return Object.keys(command.commands ?? {}).filter((name) => name.startsWith(begun));
}
