/** Divides a headline that is too long for a slide's heading. */
import type { Claim } from '../claims/claim.ts';

/** Returns the claim for the heading, and the one with which the note goes on. Returns undefined if the headline is a single statement. */
export function halvesOfHeadline([first, second]: readonly Claim[]): readonly [Claim, Claim] | undefined {
  if (first === undefined) return undefined;
  if (second !== undefined) return [first, second];
  switch (first.type) {
    case 'result-before-win':
      return [first.claim, { type: 'took-over', node: first.node }];
    case 'refused-before-win': {
      const { refusal, node, term } = first;
      return [refusal, term === undefined ? { type: 'took-over', node } : { type: 'elected', node, term }];
    }
    case 'stayed':
      return [
        { type: 'led-throughout', node: first.node },
        { type: 'not-elected', nodes: first.rivals },
      ];
    default:
      return undefined;
  }
}
