/** An excerpt of a recording gives the true cause or says that it cannot tell. `docs/verification.md` states the shares measured here. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { Random } from '#raft';
import { diagnose, type Finding, observedRun } from '../../src/features/server-logs/core/index.ts';
import { timed } from './forms.testkit.ts';
import { FOLDER, readFiles, readIncident } from './recordings.testkit.ts';
import { DAMAGE, type Excerpt, excerptsOf, FAULTS, namesNoCause, type Outcome, outcomeOf } from './windows.testkit.ts';

const EXCERPTS = 40;
const INCIDENTS = Object.entries(FAULTS).map(([name, fault]) => ({ ...readIncident(join(FOLDER, name)), fault }));

interface Result extends Omit<Excerpt, 'files'> {
  readonly outcome: Outcome;
  readonly falseFindings: readonly Finding[];
}

const results: Result[] = [];

beforeAll(() => {
  for (const [i, { name, files, truth, fault }] of INCIDENTS.entries()) {
    const draw = excerptsOf(files, fault, truth.clockAheadSeconds);
    const random = new Random(i + 1);
    const isListed = ({ code, members: [about] }: Finding) =>
      [...truth.diagnosis, ...(fault.also ?? [])].includes(code) && (!DAMAGE.includes(code) || about?.label === fault.member);
    for (let n = 0; n < EXCERPTS; n++) {
      const { files: cut, ...excerpt } = draw(random);
      const findings = diagnose(observedRun(readFiles(cut)));
      // Slow requests are an effect of many faults. They are true of the members whose lines report them.
      const wasSlow = ({ label }: { label: string }) => cut.some(({ name, text }) => name === label && text.includes('took too long'));
      const isTrue = (finding: Finding) => (finding.code === 'slow-requests' ? finding.members.every(wasSlow) : isListed(finding));
      results.push({
        ...excerpt,
        description: `${name} ${excerpt.description}`,
        outcome: outcomeOf(findings, truth.diagnosis[0] ?? '', isTrue),
        falseFindings: findings.filter((finding) => !isTrue(finding) && !namesNoCause(finding)),
      });
    }
  }
}, 180_000);

const describedIf = (isBad: (finding: Finding) => boolean) =>
  results.flatMap(({ description, falseFindings }) => falseFindings.filter(isBad).map(({ code }) => `${description}: ${code}`));

test('no false cause is marked as shown', () => {
  expect(describedIf(({ certainty }) => certainty === 'shown')).toEqual([]);
});

test('no false finding calls data unusable', () => {
  expect(describedIf(({ code }) => DAMAGE.includes(code))).toEqual([]);
});

const percent = (some: readonly Result[], outcome: Outcome) =>
  Math.round((100 * some.filter((each) => each.outcome === outcome).length) / some.length);

test('the manual gives the share of each outcome, and at least 90% are true where the logs show both sides of the fault', () => {
  const covering = results.filter(({ coversFault }) => coversFault);
  const bothSides = covering.filter(({ hasBothSides }) => hasBothSides);
  const rows = [
    covering.filter(({ hasAllMembers }) => hasAllMembers),
    bothSides,
    covering,
    results.filter(({ coversFault }) => !coversFault),
  ];
  const measured = rows.map(
    (some) =>
      `| ${some.length} | ${(['cause', 'effect', 'unknown', 'wrong'] as const).map((outcome) => `${percent(some, outcome)}%`).join(' | ')} |`,
  );
  const manual = readFileSync(join(import.meta.dirname, '../../docs/verification.md'), 'utf8');
  expect(manual.match(/\| \d+ (?:\| \d+% ){4}\|/g)).toEqual(measured);
  expect(percent(bothSides, 'cause')).toBeGreaterThanOrEqual(90);
});

test.each(
  INCIDENTS.filter(({ truth, fault }) => Date.parse(`2026-12-17T${fault.from}Z`) > Date.parse(truth.elections?.[0]?.t ?? '') + 2_500),
)('$name keeps its cause when the logs begin after the first election', ({ files, truth }) => {
  const begin = Date.parse(truth.elections?.[0]?.t ?? '') + 2_500;
  const later = files.map(({ name, text }) => {
    const ahead = 1_000 * (truth.clockAheadSeconds?.[name] ?? 0);
    return {
      name,
      text: timed(text)
        .flatMap(({ line, at }) => (Number(at) - ahead >= begin ? line : []))
        .join('\n'),
    };
  });
  const run = observedRun(readFiles(later));
  expect(diagnose(run)[0]?.code).toBe(truth.diagnosis[0]);
  if (truth.leaderless?.length === 0) expect(run.leaderless).toEqual([]);
});
