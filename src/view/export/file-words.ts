/** What is wrong with a scenario file or with its run, as a sentence; names for files. */
import { type CommandNote, LIMITS } from '#sim';
import type { Catalogue } from '../text/catalogue.ts';

type ConditionCode = Parameters<Catalogue['breakpoints']['problem']>[0];

interface Problem {
  readonly code: keyof Catalogue['exports']['problem'];
  readonly found: string;
  readonly meant?: string;
  readonly refusal?: { readonly kind: keyof Catalogue['exports']['refusal']; readonly option: string; readonly detail: string };
  readonly condition?: { readonly code: ConditionCode; readonly at: number; readonly found: string };
}

export function fileProblemText({ screen, exports, breakpoints }: Catalogue, { code, found, meant, condition, refusal }: Problem): string {
  if (refusal !== undefined) return exports.refusal[refusal.kind](refusal.option, refusal.detail);
  const told = exports.problem[code](condition === undefined ? found : breakpoints.problem(condition.code, condition.at, condition.found));
  return meant === undefined ? told : screen.sentences([told, exports.meant(meant)]);
}

export function fileTroubleText(
  { exports }: Catalogue,
  trouble: { readonly code: keyof Catalogue['exports']['trouble']; readonly found: string },
): string {
  return exports.trouble[trouble.code](trouble.found);
}

/** Says why a command had no effect, or only a part of it, or how an option was read. */
export function fileWarningText(
  { events, exports, manual }: Catalogue,
  { reason }: { readonly reason: CommandNote | 'legacy-change' | 'bare-time' | 'at-limit' | 'versus-no-command' | 'versus-many-nodes' },
): string {
  if (reason === 'at-limit') return manual.atLimit(LIMITS.deliveries, LIMITS.timerEvents);
  if (reason === 'bare-time') return exports.bareTime;
  if (reason === 'versus-no-command') return exports.versusNoCommand;
  if (reason === 'versus-many-nodes') return exports.problem['not-comparable']('many-nodes');
  return reason === 'legacy-change' ? exports.legacyChange : events.note[reason];
}

/** A scenario's name as a part of a file's name: nothing but letters, digits and hyphens. */
export function fileStem(name: string): string {
  const stem = name
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, '-')
    .replaceAll(/^-+|-+$/g, '')
    .slice(0, 40);
  return stem === '' ? 'run' : stem;
}
