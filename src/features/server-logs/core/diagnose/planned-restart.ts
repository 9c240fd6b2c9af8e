/** Members were stopped by a signal and started again. */
import { type Diagnosis, lifetimesOf } from './finding.ts';

export const plannedRestart: Diagnosis = (run) => {
  const stops = run.members.all.flatMap((member) =>
    lifetimesOf(run, member).flatMap((lifetime, i, all) =>
      lifetime.how === 'stopped' && all[i + 1] !== undefined && all[i + 1]?.how !== 'removed'
        ? [{ member, lifetime, at: lifetime.to ?? lifetime.from }]
        : [],
    ),
  );
  stops.sort((a, b) => a.at - b.at);
  const [first] = stops;
  if (first === undefined) return undefined;
  const members = [...new Set(stops.map(({ member }) => member))];
  return { from: first.at, to: stops.at(-1)?.at, members, proof: stops.flatMap(({ lifetime }) => lifetime.proof) };
};
