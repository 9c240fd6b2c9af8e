/** Members were stopped by a signal and started again. */
import { type Diagnosis, livesOf } from './finding.ts';

export const plannedRestart: Diagnosis = (run) => {
  const stops = run.members.all.flatMap((member) =>
    livesOf(run, member).flatMap((life, i, all) =>
      life.how === 'stopped' && all[i + 1] !== undefined && all[i + 1]?.how !== 'removed'
        ? [{ member, life, at: life.to ?? life.from }]
        : [],
    ),
  );
  stops.sort((a, b) => a.at - b.at);
  const [first] = stops;
  if (first === undefined) return undefined;
  const members = [...new Set(stops.map(({ member }) => member))];
  return { from: first.at, to: stops.at(-1)?.at, members, proof: stops.flatMap(({ life }) => life.proof) };
};
