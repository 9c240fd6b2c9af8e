/** Diagnoses members whose clocks differ, from the times of their votes and from etcd's probes. Such a difference causes no elections. */

import { largest } from '../lists.ts';
import { type Written, written } from '../run.ts';
import { SECOND } from '../time.ts';
import { type Diagnosis, listed } from './finding.ts';

/** The clock difference above which etcd logs a warning. */
const WARNING_THRESHOLD = SECOND;

/** A paused machine also looks like a wrong clock to a probe. A pause is assumed to be shorter than this, and not to repeat. */
const LONGEST_PAUSE = 10 * SECOND;

/** Returns the probes whose difference is too large for a pause, or is confirmed by another probe. etcd probes every 30 s. */
function confirmedProbes(probes: readonly Written<'clock-ahead'>[]): readonly Written<'clock-ahead'>[] {
  return probes.filter(({ member, fact }) => {
    const isSame = (other: typeof fact) =>
      Math.abs(other.ahead - fact.ahead) < WARNING_THRESHOLD / 2 && Math.abs(other.at - fact.at) > LONGEST_PAUSE;
    return fact.ahead > LONGEST_PAUSE || probes.some((other) => other.member === member && isSame(other.fact));
  });
}

export const clockDifference: Diagnosis = (run) => {
  const { all, of } = run.members;
  const wrong = all.flatMap((member, i) => {
    const clock = run.clocks[i];
    const ahead = clock === undefined ? 0 : Math.abs(clock.ahead - clock.zone);
    return clock !== undefined && ahead >= Math.max(WARNING_THRESHOLD, clock.error) ? [{ member, ahead }] : [];
  });
  const probes = confirmedProbes(written(run, 'clock-ahead'));
  // Keep only the probes that the votes cannot check. Votes are more reliable, because a pause does not distort them.
  const unchecked = probes.filter(({ member, fact }) =>
    listed(member, of(fact.peer)).some((each) => (run.clocks[all.indexOf(each)]?.error ?? fact.ahead) >= fact.ahead),
  );
  if (wrong.length > 0) {
    const proof = probes.map(({ fact }) => fact);
    const [members, span] = [wrong.map(({ member }) => member), largest(wrong.map(({ ahead }) => ahead))];
    if (unchecked.every(({ fact }) => fact.ahead < span + WARNING_THRESHOLD))
      return { from: proof[0]?.at ?? run.elections[0]?.at ?? 0, members, span, proof };
  }
  // A probe does not show which of its two clocks is wrong, so it corrects no time.
  const [worst] = unchecked.toSorted((a, b) => b.fact.ahead - a.fact.ahead);
  if (worst === undefined) return undefined;
  const { peer, ahead, at } = worst.fact;
  const own = unchecked.filter(({ member }) => member === worst.member).map(({ fact }) => fact);
  const others = listed(...new Set(own.map((fact) => of(fact.peer))));
  if (others.length > 1) return { from: own[0]?.at ?? at, members: listed(worst.member), others, span: ahead, detail: 'alone', proof: own };
  const proof = own.filter((fact) => fact.peer === peer);
  return { from: proof[0]?.at ?? at, members: listed(worst.member, of(peer)), span: ahead, detail: 'probed', proof };
};
