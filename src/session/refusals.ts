/** Lets code without a session report that the browser has refused something. The page's session shows it as a notice. */

/** Each value is the code of a notice. */
type Refusal = 'no-downloads' | 'no-clipboard';

const listeners = new Set<(refusal: Refusal) => void>();

export function reportRefusal(refusal: Refusal): void {
  for (const listener of listeners) listener(refusal);
}

export function onRefusal(listener: (refusal: Refusal) => void): void {
  listeners.add(listener);
}
