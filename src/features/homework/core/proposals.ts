/**
 * Weighs the evidence for results whose row is neither certain nor confirmed.
 * An earlier confirmation is reused, and a row is preselected, only if no other student could be the author.
 */
import type { ListedStudent } from './class-list.ts';
import { type Confirmation, type Placement, pairKey, sameStudent } from './confirmations.ts';
import type { Submission } from './entry.ts';
import { type Lookalikes, lookalikesIn } from './lookalikes.ts';
import { agreedRow, type Evidence, type Roster, type Students, soleOf } from './roster.ts';

/** The evidence for the row of a result that waits for the teacher. */
export interface Proposal {
  readonly evidence: Evidence;
  /** The rows that the teacher has given to other files with this pair. */
  readonly earlier: readonly Placement[];
  /** Other students who could be the author, because of a similar name or id. */
  readonly rivals: Rivals;
  /** The students to whom any of these point. */
  readonly candidates: Students;
  /** The row to preselect. */
  readonly likely: ListedStudent | undefined;
  /** Why nothing is preselected: no evidence, evidence for several rows, a row that another result claims too, or a rival. */
  readonly doubt: 'unknown' | 'disagrees' | 'contested' | 'rival' | undefined;
}

interface Rivals {
  readonly byName: Students;
  readonly byId: Students;
}

/** A proposal with `isReused` needs no question: the earlier confirmation of its pair applies. */
export type Verdict = Proposal & { readonly isReused: boolean };

export interface Situation {
  readonly roster: Roster;
  /** The confirmations of all gradings, including this one. */
  readonly confirmations: readonly Confirmation[];
  /** The files whose row is certain or confirmed, by that row. */
  readonly placed: ReadonlyMap<Placement | undefined, readonly Submission[]>;
  /** The keys of the pairs that several students seem to have typed. */
  readonly disputed: ReadonlySet<string>;
}

/** The evidence that one result gives about its author. */
interface Claim {
  readonly file: Submission;
  readonly evidence: Evidence;
  readonly earlier: readonly Placement[];
  /** The students to whom the file or an earlier confirmation points. */
  readonly named: Students;
  /** The only student whom all of that fits. */
  readonly row: ListedStudent | undefined;
  /** The teacher has confirmed that student for this pair before. */
  readonly isRepeated: boolean;
}

const NO_RIVALS: Rivals = { byName: [], byId: [] };
const allOf = ({ byName, byId }: Rivals): Students => [...byName, ...byId];

function claimOf({ roster, disputed }: Situation, file: Submission, confirmations: readonly Confirmation[]): Claim {
  const evidence = roster.evidenceOf(file);
  const rows = [...new Set(confirmations.map(({ row }) => (row === undefined ? null : sameStudent(roster, row))))];
  const earlier = rows.filter((row) => row !== undefined);
  const parts = [evidence.bySystem, evidence.byId, evidence.byName].filter(({ length }) => length > 0);
  const named = [...new Set([...parts.flat(), ...earlier.filter((row) => row !== null)])];
  const proposed = earlier.length === 0 ? agreedRow(evidence) : (soleOf(earlier) ?? undefined);
  const row = proposed !== undefined && parts.every((part) => part.includes(proposed)) ? proposed : undefined;
  // Without a name, a classmate who mistypes their id types the same pair.
  const isRepeated = row !== undefined && soleOf(rows) === row && file.name !== '' && !disputed.has(pairKey(file));
  return { file, evidence, earlier, named, row, isRepeated };
}

/** The rivals of a claim, including those who turn out to have another result. `always` are rivals even then. */
function possibleRivals(roster: Roster, lookalikes: Lookalikes, claim: Claim): Rivals & { readonly always: Students } {
  const { file, evidence, row, isRepeated } = claim;
  const { bySystem, byName } = evidence;
  if (claim.named.length === 0) return { byName: lookalikes.withSimilarName(file.name), byId: [], always: [] };
  if (row === undefined || bySystem.length === 1 || byName.length === 1) return { ...NO_RIVALS, always: [] };
  const others = (rows: Students): Students => rows.filter((each) => each !== row && (bySystem.length === 0 || bySystem.includes(each)));
  if (isRepeated) return { byName: others(lookalikes.whoCouldType(file.name)), byId: [], always: [] };
  const similar = lookalikes.withSimilarName(file.name);
  if (similar.includes(row)) return { byName: others(similar), byId: [], always: [] };
  // The name says nothing for the owner of the id. If the list has no names, the teacher could not tell its neighbours apart either.
  const neighbours = row.name === '' || roster.list.isAnonymous ? [] : lookalikes.withSimilarId(file.student);
  return { byName: others(similar), byId: others(neighbours).filter((each) => !similar.includes(each)), always: others(similar) };
}

/** Returns a test for the claims whose row has another result. An earlier confirmation outweighs a result that has none. */
function contestedAmong({ placed }: Situation, claims: readonly Claim[]): (claim: Claim) => boolean {
  const byRow = Map.groupBy(
    claims.flatMap((claim) => (claim.row === undefined ? claim.named : [claim.row]).map((row) => ({ row, claim }))),
    ({ row }) => row,
  );
  return (claim) => {
    if (claim.row === undefined) return false;
    const files = placed.get(claim.row) ?? [];
    const others = byRow.get(claim.row)?.flatMap((each) => (each.claim === claim ? [] : each.claim)) ?? [];
    if (!claim.isRepeated) return files.length + others.length > 0;
    const competing = [...files, ...others.flatMap(({ isRepeated, file }) => (isRepeated ? file : []))];
    return competing.some((file) => pairKey(file) !== pairKey(claim.file));
  };
}

/** Returns a verdict for each of the `open` files, which stand for one result each. */
export function weighResults(situation: Situation, open: readonly Submission[]): readonly Verdict[] {
  const { roster, confirmations, placed } = situation;
  if (open.length === 0) return [];
  const byPair = Map.groupBy(confirmations, pairKey);
  const confirmedNames = confirmations.flatMap(({ name, row }) =>
    [(row && sameStudent(roster, row)) ?? []].flat().map((row) => ({ name, row })),
  );
  const lookalikes = lookalikesIn(roster, confirmedNames);
  const claims = open.map((file) => claimOf(situation, file, byPair.get(pairKey(file)) ?? []));
  const isContested = contestedAmong(situation, claims);
  const cases = claims.map((claim) => ({ ...claim, isContested: isContested(claim), possible: possibleRivals(roster, lookalikes, claim) }));
  // A student with a result of their own is no rival. A result in doubt is not known to be theirs, so one doubt can raise another.
  const undoubted = new Set(cases.filter(({ row, isContested }) => row !== undefined && !isContested));
  let owners: ReadonlySet<ListedStudent | undefined> = new Set();
  const rivalsOf = ({ possible: { byName, byId, always } }: (typeof cases)[number]): Rivals => {
    const isRival = (row: ListedStudent): boolean => (!placed.has(row) && !owners.has(row)) || always.includes(row);
    return { byName: byName.filter(isRival), byId: byId.filter(isRival) };
  };
  for (let before = -1; before !== undoubted.size;) {
    before = undoubted.size;
    owners = new Set([...undoubted].map(({ row }) => row));
    for (const each of undoubted) if (allOf(rivalsOf(each)).length > 0) undoubted.delete(each);
  }
  return cases.map((each) => {
    const { evidence, earlier, named, row, isRepeated, isContested } = each;
    const rivals = rivalsOf(each);
    const likely = undoubted.has(each) ? row : undefined;
    const reason = named.length === 0 ? 'unknown' : row === undefined ? 'disagrees' : isContested ? 'contested' : 'rival';
    const candidates = [...new Set([...named, ...allOf(rivals)])];
    return {
      evidence,
      earlier,
      rivals,
      candidates,
      likely,
      doubt: likely ? undefined : reason,
      isReused: isRepeated && likely !== undefined,
    };
  });
}
