/** Chooses the version of an assignment that grades a set of results. Every route into grading asks this module. */
import { fingerprintOf, isResult } from './documents.ts';
import type { Received } from './entry.ts';
import type { Assignment } from './format.ts';

/** The lecturer's answer to the question of which version grades. */
export interface VersionAnswer {
  /** The title of the results that it was given for. */
  readonly title: string;
  /** The assignment in Teach that grades. The answer lapses if it is renamed, because it may then have become another assignment. */
  readonly draft?: { readonly id: string; readonly title: string };
  /** The assignments in Teach that do not grade: by id in all their versions, or by fingerprint in one. */
  readonly declined: readonly string[];
}

export interface GradingVersion {
  readonly assignment: Assignment;
  /** The id of the assignment in Teach. It is absent for the copy that is kept with the results. */
  readonly id?: string;
}

export interface VersionChoice {
  /** Undefined if the lecturer must choose. */
  readonly chosen: GradingVersion | undefined;
  /** The versions that could grade. */
  readonly options: readonly GradingVersion[];
  /** The title that the results have. */
  readonly title: string;
}

/** Returns the title that most results have, or undefined if there are no results. */
export function resultsTitleOf(received: readonly Received[]): string | undefined {
  const titles = received.flatMap((each) => (each.ok && isResult(each.document) ? each.document.title : []));
  const byCount = [...Map.groupBy(titles, (title) => title).values()].sort((a, b) => b.length - a.length);
  return byCount[0]?.[0];
}

/**
 * `kept`: the version under which the results are kept, usually the one that was handed out. `drafts`: the assignments in Teach, by id.
 * A copy of an assignment keeps its seed, so only the title tells a corrected version from next week's assignment.
 */
export function chooseVersion(
  kept: Assignment,
  received: readonly Received[],
  drafts: readonly (readonly [id: string, draft: Assignment])[],
  stored?: VersionAnswer,
): VersionChoice {
  const title = resultsTitleOf(received);
  const copy: GradingVersion = { assignment: kept };
  if (title === undefined) return { chosen: copy, options: [copy], title: kept.title };
  const answer = stored?.title === title ? stored : undefined;
  const related = drafts.flatMap(([id, assignment]) =>
    assignment.seed === kept.seed && assignment.items.length > 0 ? { id, assignment, fingerprint: fingerprintOf(assignment) } : [],
  );
  const own = fingerprintOf(kept);
  const isKeptInTeach = related.some(({ assignment, fingerprint }) => fingerprint === own && assignment.title === kept.title);
  const choice = (chosen: GradingVersion | undefined): VersionChoice => ({
    chosen,
    title,
    options: isKeptInTeach ? related : [...related, copy],
  });
  const answered = related.find(({ id, assignment }) => id === answer?.draft?.id && assignment.title === answer.draft.title);
  if (answered !== undefined) return choice(answered);
  const open = related.filter(({ id, fingerprint }) => !answer?.declined.some((each) => each === id || each === fingerprint));
  const [named, ...namesakes] = open.filter(({ assignment }) => assignment.title === title);
  // Versions with one fingerprint give the same scores, so there is nothing to ask about them.
  if (named !== undefined) return choice(namesakes.every(({ fingerprint }) => fingerprint === named.fingerprint) ? named : undefined);
  return choice(open.every(({ fingerprint }) => fingerprint === own) ? copy : undefined);
}

/** Returns the answer that makes `chooseVersion` take `version`. */
export function answerFor({ title, options }: VersionChoice, { id, assignment }: GradingVersion): VersionAnswer {
  const declined = options.flatMap((option) => (option.id === undefined || option.id === id ? [] : option.id));
  return { title, declined, ...(id !== undefined && { draft: { id, title: assignment.title } }) };
}
