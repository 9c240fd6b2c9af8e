/** A line of the little shell, as it was understood. */

export interface Word {
  readonly parts: readonly Part[];
}

export type Part =
  | { readonly type: 'text'; readonly text: string }
  /** `quoted`: what comes of it is not divided at spaces. */
  /** `fallback`: in its place while it is empty. */
  | { readonly type: 'variable'; readonly name: string; readonly quoted: boolean; readonly fallback?: string }
  | { readonly type: 'output'; readonly script: Script; readonly quoted: boolean }
  | { readonly type: 'sum'; readonly text: string };

/** Where a stream goes: away, or where the other one goes; or what standard input is. */
export type Redirect =
  { readonly from: 'stdout' | 'stderr'; readonly to: 'nowhere' | 'stdout' | 'stderr' } | { readonly from: 'stdin'; readonly text: Word };

export interface Simple {
  readonly type: 'simple';
  /** Where it stands, from 1. */
  readonly line: number;
  readonly assignments: readonly { readonly name: string; readonly value: Word }[];
  readonly words: readonly Word[];
}

export interface Loop {
  readonly type: 'while';
  /** Goes on as long as the condition fails. */
  readonly until: boolean;
  readonly condition: Script;
  readonly body: Script;
}

export type Command = { readonly redirects: readonly Redirect[] } & (
  | Simple
  | Loop
  /** `apart`: with variables of its own, as in parentheses. */
  | { readonly type: 'group'; readonly apart: boolean; readonly body: Script }
  /** Commands that end with `&`. */
  | { readonly type: 'background'; readonly body: Script }
  | { readonly type: 'for'; readonly name: string; readonly words: readonly Word[]; readonly body: Script }
  | { readonly type: 'if'; readonly condition: Script; readonly body: Script; readonly otherwise: Script }
);

/** Commands joined by pipes, and when it is their turn: always, or only after success or failure of what stands before. */
export interface Step {
  readonly when: 'always' | 'success' | 'failure';
  /** A `!` stands in front: success counts as failure, and the other way round. */
  readonly isDenied: boolean;
  readonly pipeline: readonly Command[];
}

export type Script = readonly Step[];
