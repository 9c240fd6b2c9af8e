/** Chooses the label of each member. */
import { fileLabel, pathWords } from './paths.ts';
import { hostOf } from './read/values.ts';

/** The names and sources of one member. */
interface Clues {
  /** Its name, address or id; no other member has the same. */
  readonly key: string;
  readonly name: string | undefined;
  readonly address: string | undefined;
  /** The paths of the files that it alone wrote. */
  readonly paths: readonly string[];
  /** Its names in the wrappers. */
  readonly writers: readonly string[];
}

const wordsOf = (writers: readonly string[]): readonly string[] => writers.flatMap((writer) => writer.split(' ')).filter(Boolean);

/** Whether `m1` is a part of `host-m1`. */
const isPartOf = (part: string, word: string): boolean => `-${word.replace(/[._]/g, '-')}-`.includes(`-${part.replace(/[._]/g, '-')}-`);

/** The candidates in order of preference. Each member gets its first one that no other member has. */
function candidatesOf({ key, name, address, paths, writers }: Clues): readonly string[] {
  const files = paths.flatMap((path) => fileLabel(path) ?? []);
  const hosts = wordsOf(writers).filter((word) => word !== 'etcd' && word !== 'kube-system');
  const names = name === undefined || name === 'default' ? [] : [name];
  // Without a host in the lines, the file's name is what the user knows the member by, unless its files have several.
  const isKnownByFile = !files.includes(name ?? '') && (names.length === 0 || new Set(files).size === 1);
  const fitting = files.filter((file) => (hosts.length === 0 ? isKnownByFile : hosts.some((host) => isPartOf(file, host))));
  const folders = paths.flatMap((path) => pathWords(path).toReversed()).filter((word) => !/^(?:\.{0,2}|etcd|logs?|var|tmp)$/.test(word));
  const addresses = address === undefined ? [] : [hostOf(address), address];
  // Without an id, the key is only a number.
  const lastResort = key.startsWith('file ') ? paths.filter(Boolean) : [];
  return [...names.filter((own) => files.includes(own)), ...fitting, ...names, ...hosts, ...files, ...folders, ...addresses, ...lastResort];
}

/** A different label for each member, in their order. */
export function labelsOf(members: readonly Clues[]): readonly string[] {
  const candidates = members.map(candidatesOf);
  const isAlone = members.filter(({ paths }) => paths.length > 0).length < 2;
  return members.map(({ key, paths }, i) => {
    const isOwn = (label: string) => members.every((other, k) => k === i || (other.key !== label && !candidates[k]?.includes(label)));
    // The folder of the only log names the incident, not the member.
    const isFolder = (label: string) => isAlone && paths.some((path) => path.split(/[/\\]/).slice(0, -1).includes(label));
    const own = candidates[i]?.filter(isOwn) ?? [];
    return own.find((label) => label === key || !isFolder(label)) ?? key;
  });
}
