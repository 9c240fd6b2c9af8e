/** The user's programs in local storage. Each change reads the stored value first, so two tabs can edit different programs. */

export const DRAFTS_KEY = 'flotilla/own-raft';

export interface Drafts {
  readonly version: 1;
  /** By the id of the program: `own`, an exercise, or `link-` and a digest of the code that a link brought. Only edited ones are stored. */
  readonly sources: Readonly<Record<string, string>>;
  /** The exercises that have passed a check. */
  readonly solved: readonly string[];
  /** The program that the editor showed last. */
  readonly selected: string;
}

export const NO_DRAFTS: Drafts = { version: 1, sources: {}, solved: [], selected: 'own' };

type Store = Pick<Storage, 'getItem' | 'setItem'>;

/** Returns undefined if the stored value is damaged or of a later version. It must then not be overwritten. */
export function readDrafts(storage: Store): Drafts | undefined {
  const text = storage.getItem(DRAFTS_KEY);
  if (text === null) return NO_DRAFTS;
  try {
    const { version, sources, solved, selected } = JSON.parse(text);
    const isValid =
      version === 1 && typeof selected === 'string' && [...solved, ...Object.values(sources)].every((each) => typeof each === 'string');
    return isValid ? { version, sources, solved: [...solved], selected } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns false if the change could not be stored. */
export function changeDrafts(storage: () => Store, change: (drafts: Drafts) => Drafts): boolean {
  try {
    const drafts = readDrafts(storage());
    if (drafts !== undefined) storage().setItem(DRAFTS_KEY, JSON.stringify(change(drafts)));
    return drafts !== undefined;
  } catch {
    return false;
  }
}
