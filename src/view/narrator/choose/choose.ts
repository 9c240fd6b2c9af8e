/** Chooses what a caption says: its headline, the reason for it, and further news. The rest is left to the summary. */
import type { Claim } from '../claims/claim.ts';
import type { Instance } from '../claims/instances.ts';
import type { Role } from '../claims/roles.ts';
import type { Pattern, Policy } from './policies.ts';
import { coverOf, untold } from './untold.ts';

export interface Explanation {
  /** The possible reasons, in the order of preference. The first that fits is told, or else the last. */
  readonly choices: readonly (readonly Claim[])[];
  /** Told after the further news. */
  readonly more?: readonly Claim[];
  /** Told only if there is no further news, and it fits beside the reason. */
  readonly ifRoom?: Claim | undefined;
}

export interface Findings {
  /** The claims that have roles. Among those that fit a place equally, the earlier one wins. */
  readonly claims: readonly Claim[];
  /** All changes in the range, the most important first. Those that no chosen claim covers are told by themselves. */
  readonly changes: readonly Claim[];
  /** The changes that go without saying. */
  readonly oldNews: readonly Instance[];
  /** Finding a reason can take long, so that is done only for the chosen headline. `subject` is the clause to explain. */
  explain(headline: readonly Claim[], subject: Claim): Explanation;
}

/** The chooser sees no words, but it may ask how much room they need. */
export interface Ruler {
  /** Infinite if one of the claims has no words. */
  letters(claims: readonly Claim[]): number;
}

export interface Caption {
  /** One sentence of at most two clauses. */
  readonly headline: readonly Claim[];
  /** Each of these is a sentence. */
  readonly reason: readonly Claim[];
  readonly further: readonly Claim[];
}

interface Headline extends Omit<Caption, 'reason'> {
  /** The instances that the pattern's own claims cover. */
  readonly covered: readonly Instance[];
}

export function choose(findings: Findings, policy: Policy, ruler: Ruler): Caption {
  const { headline, further, covered } = chooseHeadline(findings, policy);
  const rankOf = ({ role }: Claim): number => (role && policy.explainsFirst[role]) ?? Number.MAX_SAFE_INTEGER;
  const [subject] = headline.toSorted((a, b) => rankOf(a) - rankOf(b));
  const { choices, more = [], ifRoom } = findings.explain(headline, subject as Claim);
  const fits = (claims: readonly Claim[]): boolean => ruler.letters(claims) <= policy.room.letters;
  const reason = choices.find(fits) ?? choices.at(-1) ?? [];
  const afterthought = ifRoom !== undefined && further.length === 0 && fits([...reason, ifRoom]) ? [ifRoom] : [];
  const news = [...further, ...afterthought, ...more];
  const changes = untold(findings.changes, [...covered, ...coverOf([...headline, ...reason, ...news])]);
  const important = byImportance(changes);
  const caption = { headline, reason, further: [...news, ...important.slice(0, policy.room.changes)] };
  return withinRoom(caption, policy.room.sentences);
}

/** Returns the changes that are not minor, with the points first and the asides last. */
function byImportance(changes: readonly Claim[]): readonly Claim[] {
  const rankOf = ({ isPoint, isAside }: Claim): number => (isPoint ? 0 : isAside ? 2 : 1);
  return changes.filter(({ isMinor }) => !isMinor).sort((a, b) => rankOf(a) - rankOf(b));
}

/**
 * Drops sentences until the caption fits: first an aside, then the end of the reason, unless it tells a change, and then news, which the
 * summary has too.
 */
function withinRoom(caption: Caption, sentences: number): Caption {
  const { reason, further } = caption;
  if (1 + reason.length + further.length <= sentences) return caption;
  if (further.at(-1)?.isAside) return withinRoom({ ...caption, further: further.slice(0, -1) }, sentences);
  const isOrdinary = ({ isPoint, isUrgent }: Claim): boolean => !isPoint && !isUrgent;
  const last = reason.at(-1);
  if (reason.length > 1 && last !== undefined && isOrdinary(last) && last.covers === undefined)
    return withinRoom({ ...caption, reason: reason.slice(0, -1) }, sentences);
  return withinRoom({ ...caption, further: further.toSpliced(further.findLastIndex(isOrdinary), 1) }, sentences);
}

/** The headline does not depend on the language, so the picture can ask for it alone. */
export function chooseHeadline({ claims, changes, oldNews }: Findings, policy: Policy): Headline {
  const [pattern, clauses] = firstMatch(claims, policy);
  const further = claims.filter((claim) => !clauses.includes(claim) && hasRole(claim, pattern.further ?? [])).slice(0, policy.room.further);
  const covered = [...oldNews, ...coverOf([...clauses, ...further])];
  const others = pattern.saysNothing ? untold(changes, covered) : [];
  const change = byImportance(others)[0] ?? others[0];
  return { headline: change === undefined ? clauses : [change], further, covered };
}

/** Returns the first pattern whose places the claims can fill. The list of claims is empty if there is none. */
export function firstMatch<Item extends { readonly role?: Role }>(
  items: readonly Item[],
  { headlines }: Pick<Policy, 'headlines'>,
): readonly [Pattern, readonly Item[]] {
  for (const pattern of headlines) {
    const { given } = pattern;
    if (given !== undefined && !items.some((item) => hasRole(item, given))) continue;
    const clauses: Item[] = [];
    for (const place of pattern.clauses) {
      const item = items.find((each) => !clauses.includes(each) && hasRole(each, [place].flat()));
      if (item !== undefined) clauses.push(item);
    }
    if (clauses.length === pattern.clauses.length) return [pattern, clauses];
  }
  return [{ clauses: [] }, []];
}

function hasRole({ role }: { readonly role?: Role }, roles: readonly Role[]): boolean {
  return role !== undefined && roles.includes(role);
}
