import type { Frame } from '#sim';
export type AnyFact = Frame['facts'][number];

export type FactOf<T extends AnyFact['type']> = Extract<AnyFact, { readonly type: T }>;
