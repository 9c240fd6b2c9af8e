/** Says whether an entry can still be lost and whether a node can win, from the logs at the step shown. */

import type { ReactNode } from 'react';
import type { EntryId, NodeId } from '#raft';
import { candidaciesOf, Explainer, fateOf, logsOfRun } from '#scenario';
import type { ClusterSetup, Frame } from '#sim';
import { followsRaft } from '#sim';
import { commitAt, hasOutcomes } from '#view/summary';
import type { Catalogue } from '#view/text';
import { useSession, useSetup, useText } from '../../session-context.tsx';
import { useLesson } from '../../state/open-lesson.ts';
import { useIsQuestionOpen } from '../../state/stage-scene.ts';
import { narratedRun } from '../../state/steps/step.ts';
import styles from './panels.module.css';

/** An answer, and the sentences that support it. */
type Verdict = readonly [answer: string, ...reasons: string[]];

export function CanBeLost({ node, entry, frame }: { readonly node: NodeId; readonly entry: EntryId; readonly frame: Frame }): ReactNode {
  const session = useSession();
  const text = useText();
  const words = text.possible;
  const setup = useSetup();
  if (!useOffersVerdicts()) return null;
  const isSound = followsRaft(setup) && frame.nodes.every(({ faults }) => !faults.beyondModel);
  const committed = isSound ? commitAt(session, entry.index, frame.number) : undefined;
  if (committed !== undefined)
    return (
      <Answer
        question={words.entry}
        verdict={committed.term === entry.term ? [words.safe, words.committed] : [words.lost, words.superseded]}
      />
    );
  const verdict = verdictFromLogs(frame, setup, text, (explainer, logs) => {
    const fate = fateOf(logs, node, entry.index);
    return [fate.verdict === 'unknown' ? words.unknown : words[fate.verdict], explainer.fate(fate)];
  });
  return <Answer question={words.entry} verdict={verdict} />;
}

export function CanWin({ node, frame }: { readonly node: NodeId; readonly frame: Frame }): ReactNode {
  const text = useText();
  const words = text.possible;
  const setup = useSetup();
  if (!useOffersVerdicts()) return null;
  const verdict = verdictFromLogs(frame, setup, text, (explainer, logs) => {
    const candidacy = candidaciesOf(logs)[node - 1];
    return candidacy === undefined ? [words.unknown] : [candidacy.canWin ? words.wins : words.loses, explainer.candidacy(candidacy)];
  });
  return <Answer question={words.node} verdict={verdict} />;
}

/** A verdict would answer a challenge or an open question. */
function useOffersVerdicts(): boolean {
  const session = useSession();
  const { open } = useLesson();
  const isAsking = useIsQuestionOpen();
  return hasOutcomes(useSetup()) && !isAsking && open?.kind !== 'challenges' && !narratedRun(session).hidesOutcomes;
}

type Judge = (explainer: Explainer, logs: NonNullable<ClusterSetup['given']>) => Verdict;

function verdictFromLogs(frame: Frame, setup: ClusterSetup, { possible: words, language }: Catalogue, judge: Judge): Verdict {
  if (!followsRaft(setup)) return [words.unknown, words.because['changed-rule']];
  const state = logsOfRun(frame, setup.given);
  if (!state.ok) return [words.unknown, words.because[state.reason]];
  const hasCrashed = frame.nodes.some(({ health, paused }) => health !== 'up' || paused);
  const logs = state.logs.map(({ label: _label, ...row }) => row);
  return [...judge(new Explainer(logs, language), logs), ...(hasCrashed || frame.links.length > 0 ? [words.afterRepair] : [])];
}

function Answer({ question, verdict: [answer, ...reasons] }: { readonly question: string; readonly verdict: Verdict }): ReactNode {
  const { screen } = useText();
  return (
    <p className={styles.verdict} data-part="verdict">
      <strong>{screen.sentences([question, answer])}</strong> {screen.sentences(reasons)}
    </p>
  );
}
