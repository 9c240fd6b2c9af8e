import { encodeLink, openingScenario } from '#scenario';

/** Returns a link to the first election under another name, so that it has no scenes at which playback would hold. */
export function plainElection(step: number): Promise<string> {
  return encodeLink({ scenario: { ...openingScenario(), name: 'An election' }, step }, () => undefined);
}
