/** The sentences that a slide needs because the class has not seen the steps before it, and knows only the basic algorithm. */
import { type ClusterSetup, type FrameNumber, followsRaft, nodeOf } from '#sim';
import type { NarratedRun } from '#view/step';
import type { Catalogue } from '#view/text';
import { STORY_WORDS } from '../text/index.ts';

/** Explains PreVote and CheckQuorum if one of the runs uses them. A lesson about etcd's server presupposes both. */
export function optionSentences(setups: readonly ClusterSetup[], { language }: Catalogue): readonly string[] {
  const used = (['preVote', 'checkQuorum'] as const).filter((option) =>
    setups.some((setup) => setup[option] && !setup.etcd && followsRaft(setup)),
  );
  return used.map((option) => STORY_WORDS[language][option]);
}

/**
 * Returns the note of a win or a step-down at `step`, beginning with the election that led to it. `reason` is the step's own sentence,
 * which stays if that election did not start after the step `from`.
 */
export function withElection(run: NarratedRun, from: FrameNumber, step: FrameNumber, reason: string, text: Catalogue): string {
  const events = run.keyEvents();
  const event = events.at(step);
  if (event?.kind !== 'win' && event?.kind !== 'step-down') return reason;
  const termOf = ({ node, decision }: typeof event): number => nodeOf(run.frame(decision).nodes, node)?.term ?? 0;
  const term = termOf(event);
  const campaigns = events
    .frames()
    .flatMap((frame) => (frame > from && frame < step ? (events.at(frame) ?? []) : []))
    .filter((each) => each.kind === 'candidate' && termOf(each) === term);
  const { event: cause } = run.frame(event.decision);
  const message = cause.type === 'deliver' ? cause.flight.message : undefined;
  const source = event.kind === 'win' ? event.node : message?.from;
  const campaign = campaigns.find(({ node }) => node === source) ?? (event.kind === 'win' ? undefined : campaigns[0]);
  if (campaign === undefined || source === undefined) return reason;
  const words = STORY_WORDS[text.language];
  const campaigned = words.campaigned(campaign.node, term, run.frame(campaign.decision).event.type === 'timer');
  if (event.kind === 'win') return text.screen.sentences([campaigned, reason]);
  // A leader can also step down within its own term, for example when it has lost its quorum.
  if (message?.term !== term || nodeOf(run.frame(event.decision - 1).nodes, event.node)?.term === term) return reason;
  return text.screen.sentences([campaigned, ...(campaign.node === source ? [] : [words.passedOn(source, event.node)]), words.stepsDown]);
}
