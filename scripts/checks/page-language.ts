/**
 * The page uses ES2024 and nothing newer. This file is checked together with the page's source, and never runs.
 * It fails the check if a package's types declare a newer feature, because the page could then use that feature unnoticed.
 */
export type Allowed = [typeof Map.groupBy, typeof Promise.withResolvers];

export type Refused = [
  // @ts-expect-error ES2025
  Set<never>['union'],
  // @ts-expect-error ES2025
  ArrayIterator<never>['toArray'],
  // @ts-expect-error ES2025
  typeof Promise.try,
  // @ts-expect-error ES2025
  typeof RegExp.escape,
  // @ts-expect-error ES2026
  typeof Array.fromAsync,
  // @ts-expect-error ES2026
  Uint8Array['toBase64'],
];
