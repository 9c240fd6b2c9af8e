/** The class of each change in `RULE_EDITS`, by id. `scripts/build/changed-classes.ts` replaces this module in every build. */
import type { Raft } from './raft.ts';

type Classes = Readonly<Partial<Record<string, typeof Raft>>>;

export const CHANGED_CLASSES: { readonly plain: Classes; readonly withSnapshots: Classes } = { plain: {}, withSnapshots: {} };
