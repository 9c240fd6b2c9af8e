/** Checks every claim of an outcome, a scene or a comparison against the frames. */
import { readVersus } from '#scenario';
import { EN } from '#view/text';
import { playComparison } from '../../src/cli/compared-runs.ts';
import { comparisonSetupOf } from '../../src/view/compare/compared-outcome.ts';
import { tell } from '../../src/view/narrator/tell.ts';
import { tellComparison } from '../../src/view/narrator/tell-comparison.ts';
import { Words } from '../../src/view/narrator/words/words.ts';
import { ZH } from '../../src/view/text/zh.ts';
import { CHECKS, partsOf } from './checks/checks.testkit.ts';
import { Evidence } from './evidence.testkit.ts';

/** Lists the claims together with all that they are made of. */
export const flattened = (claims) => claims.flatMap((claim) => [claim, ...flattened(partsOf(claim))]);
export const captionOf = ({ headline, reason, further }) => [...headline, ...reason, ...further];
export const claimsOf = (told) => flattened([...captionOf(told), ...told.lines.flatMap(({ claims }) => claims)]);

/** A check that finds no leader or no entry to look at has failed. */
export function holds(evidence, claim) {
  try {
    return Boolean(CHECKS[claim.type](evidence, claim));
  } catch (error) {
    if (error instanceof TypeError && claim.type in CHECKS) return false;
    throw error;
  }
}

/** The words only make a problem readable. */
export function untrueClaims(evidence, claims) {
  const untrue = flattened(claims).filter((claim) => !holds(evidence, claim));
  return untrue.map((claim) => `Untrue ${claim.type}: ${new Words(evidence.run, EN).plain([claim])}`);
}

const NO_SERVICE = ['no-running-leader', 'no-node-leads', 'majority-down', 'majority-cut', 'between-leaders', 'majority-gone'];

/** Returns whether the claim says that a leader serves at the end of the range; undefined if it says neither. */
function saysServing({ type, service, statement }) {
  if (type === 'service') return service === 'serving';
  if (['serves-again', 'healthy', 'can-commit'].includes(type)) return true;
  const denies = ['alone', 'impasse', 'joint-blocked', 'no-leader-after', 'removed-still-leads'].includes(type);
  return denies || NO_SERVICE.includes(statement) ? false : undefined;
}

function disagreements(claims) {
  const [yes, no] = [true, false].map((answer) => claims.find((claim) => saysServing(claim) === answer));
  return yes && no ? [`${yes.type} and ${no.type} disagree about whether a leader serves`] : [];
}

/** The room of a caption depends on the language, so each may choose other claims. */
export function tellInBoth(run, outcome) {
  const told = [EN, ZH].map((text) => tell(run, outcome, new Words(run, text)));
  const { from, to } = told[0].range;
  const evidence = new Evidence(run, from, to);
  const requests = told.flatMap((each) => flattened(captionOf(each))).flatMap(({ request, requests }) => request ?? requests ?? []);
  evidence.named = requests.map((request) => evidence.request(request));
  evidence.isScene = told[0].range.scene !== undefined;
  evidence.next = run.frame(Math.min(run.ownCommands?.head() ?? to, to + 1));
  return { told, evidence };
}

export function problemsOfOutcome(run, outcome) {
  const { told, evidence } = tellInBoth(run, outcome);
  const [english, chinese] = told;
  const [caption, lines] = [[...new Set([english, chinese].flatMap(captionOf))], english.lines.flatMap(({ claims }) => claims)];
  const { state } = outcome;
  const hasSettled = state !== undefined && state.isInterim !== true && !evidence.last.manual && evidence.leader;
  return [
    ...new Set(untrueClaims(evidence, [...caption, ...lines])),
    ...disagreements(claimsOf(english)),
    ...(hasSettled && evidence.requests.some((request) => evidence.willRetry(request)) ? ['Settled before a retry'] : []),
  ];
}

/** Returns the claims of a comparison, and the evidence of both runs over the same time. */
export function tellBothRuns(played) {
  const comparison = tellComparison(comparisonSetupOf(played), played.frames);
  const sides = played.runs.map((run, side) => new Evidence(run, 0, played.frames[side]));
  const delay = played.alignment.delayAt(1, played.frames[1]) ?? 0;
  const end = Math.max(sides[0].last.time, sides[1].last.time - delay);
  for (const [side, evidence] of sides.entries()) Object.assign(evidence, { end: end + side * delay, other: sides[1 - side] });
  return { ...comparison, sides };
}

const wordsOf = (sides, pair) => pair.map((claims, side) => claims && new Words(sides[side].run, EN).plain(claims));
const readAlike = (sides, pair) => new Set(wordsOf(sides, pair)).size === 1;

/** The claims decide what differs, but a reader must be able to see it. A forecast is no difference, so the row of the present is exempt. */
function wrongMarks({ rows, contrast, sides }) {
  const marked = rows.filter(({ kind }) => kind !== 'now').map(({ cells, differs }) => [cells.map((cell) => cell?.claims), differs]);
  return [...marked, ...(contrast ? [[contrast.claims, true]] : [])]
    .filter(([pair, differs]) => readAlike(sides, pair) === differs)
    .map(([pair, differs]) => `Marked as ${differs ? 'different' : 'equal'}: ${wordsOf(sides, pair).join(' | ')}`);
}

export function untrueComparison(comparison) {
  const { headlines, rows, contrast, sides } = comparison;
  const untrue = sides.flatMap((evidence, side) => {
    const claims = [...headlines[side], ...(contrast?.claims[side] ?? []), ...rows.flatMap(({ cells }) => cells[side]?.claims ?? [])];
    return [...untrueClaims(evidence, claims), ...disagreements(flattened(claims))].map((problem) => `side ${side + 1}: ${problem}`);
  });
  return [...untrue, ...wrongMarks(comparison)];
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
  const comparison = tellBothRuns(played);
  const { sides, differs, headlines } = comparison;
  const inventsDifference = identityOf(sides[0]) === identityOf(sides[1]) && (differs || !readAlike(sides, headlines));
  return [...untrueComparison(comparison), ...(inventsDifference ? ['Identical runs differ'] : [])];
}
