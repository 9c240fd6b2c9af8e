/** Checks every sentence of an outcome or a comparison against the frames. A sentence that no check recognises is reported too. */
import { readVersus } from '#scenario';
import { compareOutcomes } from '#view/compare';
import { describeOutcome } from '#view/narrator';
import { EN } from '#view/text';
import { playComparison } from '../../src/cli/compared-runs.ts';
import { CAUSE_CHECKS } from './cause-checks.testkit.ts';
import { CHANGE_CHECKS } from './change-checks.testkit.ts';
import { CONTRAST_CHECKS } from './contrast-checks.testkit.ts';
import { Evidence } from './evidence.testkit.ts';
import { FAULT_CHECKS } from './fault-checks.testkit.ts';
import { HISTORY_CHECKS } from './history-checks.testkit.ts';
import { LIVENESS_CHECKS } from './liveness-checks.testkit.ts';
import { REPAIR_CHECKS } from './repair-checks.testkit.ts';
import { REQUEST_CHECKS } from './request-checks.testkit.ts';
import { SCENE_CHECKS } from './scene-checks.testkit.ts';
import { STATE_CHECKS } from './state-checks.testkit.ts';
import { VIOLATION_CHECKS } from './violation-checks.testkit.ts';

export const CHECKS = [
  ...REQUEST_CHECKS,
  ...HISTORY_CHECKS,
  ...STATE_CHECKS,
  ...CONTRAST_CHECKS,
  ...VIOLATION_CHECKS,
  ...SCENE_CHECKS,
  ...FAULT_CHECKS,
  ...CAUSE_CHECKS,
  ...REPAIR_CHECKS,
  ...CHANGE_CHECKS,
  ...LIVENESS_CHECKS,
].map(([keys, pattern, passes]) => ({
  keys: keys.split(' '),
  pattern: new RegExp(`^${pattern}$`, 'i'),
  passes,
}));

/** A check that finds no leader or no entry to look at has failed. */
function holds({ pattern, passes }, evidence, claim) {
  try {
    return passes(evidence, ...pattern.exec(claim).slice(1));
  } catch (error) {
    if (error instanceof TypeError) return false;
    throw error;
  }
}

/** Returns the problems of one sentence, or of the two clauses of a headline. */
function problemsOfClaim(evidence, claim) {
  const checks = CHECKS.filter(({ pattern }) => pattern.test(claim));
  if (checks.some((check) => holds(check, evidence, claim))) return [];
  const clauses = /^(.*?)(?:, and |: )(.*)$/.exec(claim)?.slice(1) ?? [];
  const isComposed = clauses.length > 0 && clauses.every((clause) => CHECKS.some(({ pattern }) => pattern.test(clause)));
  if (isComposed) return clauses.flatMap((clause) => problemsOfClaim(evidence, clause));
  return [`${checks.length === 0 ? 'No check' : 'Untrue'}: ${claim}`];
}

export function problemsOfText(evidence, text) {
  return text.split(/(?<=\.) /).flatMap((sentence) => problemsOfClaim(evidence, sentence.replace(/\.$/, '')));
}

export function problemsOfOutcome(run, outcome) {
  const evidence = new Evidence(run, outcome.from, outcome.to);
  const { headline, lines } = describeOutcome(run, outcome, EN, { isWhole: true });
  const ofLines = lines.flatMap(({ key, label, text }) => {
    evidence.subjects = evidence.requests.filter(({ step }) => key === `request ${step}`);
    evidence.lineKey = key;
    return problemsOfText(evidence, text.text).map((problem) => `${problem} (${label})`);
  });
  const isPremature =
    outcome.state?.isInterim !== true &&
    outcome.state &&
    !evidence.last.manual &&
    evidence.leader &&
    evidence.requests.some((each) => evidence.willRetry(each));
  return [...problemsOfText(evidence, headline.text), ...ofLines, ...(isPremature ? ['Settled before a retry'] : [])];
}

/** A frame's hash leaves out the clients, the violations and the cluster's own message loss. */
function identityOf(evidence) {
  const { last, setup, requests } = evidence;
  const clients = requests.map((request) => [evidence.callOf(request)?.status, evidence.willRetry(request)]);
  return JSON.stringify([last.hash, clients, last.violations, setup.loss]);
}

/** Returns no problem if the run does not accept the change. */
export async function problemsOfComparison(first, change) {
  const read = readVersus(change, first.scenario);
  if (!read.ok) return [];
  const played = await playComparison(first, read.versus);
  const { headlines, lines, differs, contrast } = compareOutcomes(played, played.frames, EN);
  const sides = played.runs.map((run, side) => new Evidence(run, 0, played.frames[side]));
  const delay = played.alignment.delayAt(1, played.frames[1]) ?? 0;
  const end = Math.max(sides[0].last.time, sides[1].last.time - delay);
  const problems = sides.flatMap((evidence, side) => {
    evidence.end = end + side * delay;
    const ofLines = lines.flatMap(({ key, label, cells }) => {
      const [own, other] = [evidence, sides[1 - side]].map(({ requests }) => requests.filter((request) => request.label === label));
      Object.assign(evidence, { subjects: own, linesWithLabel: other.length, lineKey: key });
      return cells[side] ? problemsOfText(evidence, cells[side].text.text).map((problem) => `${problem} (${label})`) : [];
    });
    evidence.lineKey = undefined;
    const ofContrast =
      contrast === undefined ? [] : problemsOfText(evidence, contrast.sentences[side].text.replace(/(?: only)? in this run/, ''));
    return [...problemsOfText(evidence, headlines[side].text), ...ofContrast, ...ofLines].map((problem) => `side ${side + 1}: ${problem}`);
  });
  const areIdentical = identityOf(sides[0]) === identityOf(sides[1]);
  const inventsDifference = areIdentical && (differs || headlines[0].text !== headlines[1].text);
  return [...problems, ...(inventsDifference ? ['Identical runs differ'] : [])];
}
