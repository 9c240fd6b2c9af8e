/**
 * One check for each type of claim. A check takes the `Evidence` of the range and the claim, and returns whether the frames bear it out.
 * No check shares code with the finders, and none reads a sentence.
 */

import { leads } from '../evidence.testkit.ts';
import { FALL_CHECKS } from './falls.testkit.ts';
import { FAULT_CHECKS, hasNoFault } from './faults.testkit.ts';
import { FOLLOWER_CHECKS } from './followers.testkit.ts';
import { LEADER_CHECKS } from './leaders.testkit.ts';
import { LIVENESS_CHECKS } from './liveness.testkit.ts';
import { MEMBER_CHECKS } from './members.testkit.ts';
import { NOTE_CHECKS } from './notes.testkit.ts';
import { REQUEST_HISTORY_CHECKS } from './request-history.testkit.ts';
import { REQUEST_CHECKS, steadyRequests } from './requests.testkit.ts';
import { STATE_CHECKS } from './state.testkit.ts';
import { TIME_CHECKS } from './time.testkit.ts';
import { VIOLATION_CHECKS, violationsOf } from './violations.testkit.ts';

const countOf = ({ requests }, request) => requests.filter((each) => identityOf(each) === identityOf(request)).length;
/** One command can add a learner in one run and demote a voter in the other, which are different requests. */
const identityOf = ({ kind: { type, op, changes, to, roleChange }, isDemotion = roleChange?.type === 'demotion' }) =>
  JSON.stringify([type, op, changes, to, isDemotion]);

/** In a comparison, `run.other` is the evidence of the other run. */
const ABSENT = {
  safety: (run) => violationsOf(run, false).length === 0,
  liveness: (run) => violationsOf(run, true).length === 0,
  faults: hasNoFault,
  request: (run) => run.other.requests.some((request) => countOf(run, request) < countOf(run.other, request)),
  steady: (run) => steadyRequests(run).length === 0,
};

/** Returns the claims of which a claim is made. Each is checked by itself. */
export function partsOf({ claim, claims, refusal, leader, writes, type }) {
  if (type === 'leader-with-writes') return [leader, writes];
  return type === 'refused-before-win' ? [refusal] : (claims ?? (claim ? [claim] : []));
}

const hasParts = (_, claim) => partsOf(claim).length > 0;

export const CHECKS = {
  ...REQUEST_CHECKS,
  ...REQUEST_HISTORY_CHECKS,
  ...LEADER_CHECKS,
  ...FALL_CHECKS,
  ...FOLLOWER_CHECKS,
  ...MEMBER_CHECKS,
  ...NOTE_CHECKS,
  ...STATE_CHECKS,
  ...TIME_CHECKS,
  ...FAULT_CHECKS,
  ...LIVENESS_CHECKS,
  ...VIOLATION_CHECKS,
  // The tests of single steps check their sentences.
  step: (run, { step }) => step > run.from && step <= run.to,
  nothing: (run, { line }) => ABSENT[line](run),
  'not-requested': (run, { request, isRepeat }) =>
    countOf(run, request) > 0 === isRepeat && countOf(run, request) < countOf(run.other, request),
  'refused-before-win': (run, { refusal, node, term }) => {
    const win = run.leaders.findLast((leader) => leader.node === node);
    return leads(run.node(node)) && (term === undefined || win.term === term) && refusal.requests.every(({ frame }) => frame < win.won);
  },
  'result-before-win': (run, { claim, node }) => {
    const { won } = run.leaders.findLast((leader) => leader.node === node);
    const endsEarlier = (request) =>
      (run.commitsOf(request)[0]?.step ?? Infinity) < won ||
      run.callOf(request)?.endedAt <= run.frames[won].time ||
      run.frames[request.step].http;
    return leads(run.node(node)) && (claim.requests ?? [claim.request]).map((request) => run.request(request)).every(endsEarlier);
  },
  'leader-with-writes': hasParts,
  'only-in-this-run': hasParts,
  labelled: hasParts,
};
