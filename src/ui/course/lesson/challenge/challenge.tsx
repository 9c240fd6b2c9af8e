/** A challenge: its goal and progress beside the ordinary narration, with Undo, the hint and a new start. */

import { type ReactNode, useCallback, useState } from 'react';
import { navigate } from '#page/route.ts';
import { allowsCommand, attemptOf, commandCount, saidIn } from '#scenario';
import { type Command, nodeOf } from '#sim';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../../controls/button.tsx';
import { Icon } from '../../../controls/icon.tsx';
import { Announcer } from '../../../controls/notices/announcer.tsx';
import { focusContent, reveal } from '../../../controls/offer-focus.ts';
import { withWholeAssignments } from '../../../controls/whole-assignments.ts';
import { useWords } from '../../../feature-text.ts';
import { BareStrip } from '../../../playback/narration/strip.tsx';
import { useFrame, useSessionState } from '../../../session-context.tsx';
import { WithRing } from '../../../stage/ring/with-ring.tsx';
import { openDialog } from '../../../state/page-dialogs.ts';
import { type ChallengeRule, useShowScene } from '../../../state/stage-scene.ts';
import { AlgorithmName } from '../algorithm-name.tsx';
import { CloseButton } from '../close-button.tsx';
import { ContinueChapter, placeInChapter } from '../continue-chapter.tsx';
import type { OpenRun } from '../course-run.ts';
import { EditCopy } from '../edit-copy.tsx';
import { HostBar } from '../host-bar.tsx';
import styles from '../lesson.module.css';
import { Next } from '../next.tsx';
import own from './challenge.module.css';
import { GoalChecklist } from './goal-checklist.tsx';
import { Guidance } from './guidance.tsx';
import { type Attempt, useAttempt } from './use-attempt.ts';

/**
 * The course's first challenge comes before elections, so its controls do not offer to crash the leader, node 1.
 * Its file still allows that command, so that shared solutions stay valid.
 */
function isWithheld(challenge: string, command: Command): boolean {
  return challenge === '20-two-nodes-down' && command.type === 'crash' && command.node === 1;
}

export function Challenge({ run }: { readonly run: OpenRun }): ReactNode {
  const { file, of } = run;
  const challengeRule = useCallback<ChallengeRule>(
    (command) => allowsCommand(file.course, command) && !isWithheld(of.id, command),
    [file, of.id],
  );
  useShowScene({ view: file.view, hidden: file.course.hide ?? [], isGuided: true, challengeRule });
  const attempt = useAttempt(run);
  return attempt.isOpen && <OpenChallenge run={run} attempt={attempt} />;
}

interface ChallengeProps {
  readonly run: OpenRun;
  readonly attempt: Attempt;
}

function OpenChallenge({ run, attempt }: ChallengeProps): ReactNode {
  const text = useWords(COURSE_WORDS);
  const { course: words, language } = text;
  const { of, file } = run;
  const { used, progress, outcome, loss } = attempt;
  const [isHinted, setHinted] = useState(false);
  const isAtStart = useSessionState(({ cursor }) => cursor === run.start);
  const hasBegun = used > 0 || !isAtStart;
  // The opening step's event has no sentence, so it gets no marks either.
  useShowScene({ focus: hasBegun ? undefined : { kind: 'step', cursor: run.start ?? 0, markedStep: 0, node: 0, isAboutState: true } });
  const translated = (english = ''): string => saidIn(english, file, language);
  const best = file.course.best ?? commandCount(attemptOf(run, run.scenario) ?? []);
  const place = placeInChapter(of);
  const isSolved = outcome.type === 'solved';
  const hasWhy = of.host?.onSolved === undefined;
  const verdict = verdictText(text, { run, attempt }, best);
  // The explanation comes after the first command, so that it does not give the solution away. The hint takes its place.
  const unmet = used === 0 ? undefined : file.course.reached?.parts.find((_part, i) => progress?.met[i] === false);
  const suggestion = isHinted ? file.course.hint : unmet?.explanation;
  // After a verdict, the attempt has no use for a suggestion.
  const advice = translated(isSolved ? file.course.conclusion : verdict === '' ? suggestion : undefined);
  return (
    <section className={`${styles.lesson} ${own.challenge}`} aria-label={words.label} data-command-count={used}>
      <HostBar of={of} />
      <ChallengeHead run={run} attempt={attempt}>
        {file.course.hint && (
          <Button aria-pressed={isHinted} disabled={verdict !== ''} onClick={() => setHinted(!isHinted)}>
            {words.hint}
          </Button>
        )}
      </ChallengeHead>
      <div className={own.goal}>
        <h2 ref={showGoal} className={own.task}>
          {withWholeAssignments(translated(file.course.goal))}
        </h2>
        {progress !== undefined && loss === undefined && <GoalChecklist file={file} progress={progress} />}
        {verdict !== '' && (
          <p ref={reveal} className={own.verdict} data-solved={isSolved}>
            {verdict}
            {advice !== '' && <span className={own.conclusion}> {advice}</span>}
            {isSolved && <PendingVotesNote />}
            {isSolved && <span className={own.count}> {words.used(used, best)}</span>}
          </p>
        )}
        {verdict === '' && <Guidance run={run} advice={advice} isHinted={isHinted} hasBegun={hasBegun} />}
        {isSolved && of.host?.closing === undefined && (
          <Next>
            {place !== undefined && <ContinueChapter place={place} />}
            <Button data-low="" onClick={() => openDialog('share')}>
              {words.share}
            </Button>
          </Next>
        )}
      </div>
      <div
        className={own.narration}
        data-begun={hasBegun}
        data-under-advice={advice !== ''}
        data-yields={advice !== '' && (isSolved || !hasWhy)}
      >
        <WithRing>
          <BareStrip hasWhy={hasWhy} isSilent={used === 0} />
        </WithRing>
      </div>
      <Announcer text={[verdict, advice].filter(Boolean).join(' ') || translated(file.course.goal)} step={0} />
    </section>
  );
}

/** `children` stand between Undo and Start again. */
function ChallengeHead({ run, attempt, children }: ChallengeProps & { readonly children: ReactNode }): ReactNode {
  const { course: words, screen, language } = useWords(COURSE_WORDS);
  const { of, file } = run;
  const title = saidIn(file.title, file, language);
  const { challenge } = file.course;
  const place = placeInChapter(of);
  return (
    <header className={`${styles.head} ${own.head}`}>
      <h2>{challenge === undefined || of.source === undefined ? title : words.challenge(challenge, title)}</h2>
      <Button disabled={attempt.undo === undefined} onClick={attempt.undo}>
        {screen.transport.undo}
      </Button>
      {children}
      <Button onClick={attempt.restart}>{words.restart}</Button>
      <span className={styles.space} />
      <AlgorithmName run={run} />
      {(of.source === undefined || attempt.outcome.type === 'solved') && <EditCopy of={of} inHead />}
      {of.source === undefined && place === undefined && (
        <Button kind="icon" label={words.challenges} onClick={() => navigate({ screen: 'learn', parameters: { part: 'challenges' } })}>
          <Icon name="course" />
        </Button>
      )}
      <CloseButton of={of} />
    </header>
  );
}

/** A vote is split once the nodes have voted, which can be before the candidates' tallies show it. */
function PendingVotesNote(): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  const { flights, nodes } = useFrame();
  const isPending = flights.some(
    ({ message }) => message.type === 'MsgVoteResp' && !message.reject && nodeOf(nodes, message.to)?.state === 'StateCandidate',
  );
  return isPending && <span className={own.conclusion}> {words.pendingVotes}</span>;
}

function showGoal(goal: HTMLElement | null): void {
  focusContent(goal);
  reveal(goal);
}

/** Empty while the attempt is open. */
function verdictText({ language }: Catalogue, { run, attempt: { outcome, loss } }: ChallengeProps, best: number): string {
  const { course: words } = COURSE_WORDS[language];
  if (outcome.type === 'solved') return run.file.course.conclusion ? words.solvedBriefly : words.solved(outcome.commands, best);
  if (outcome.type === 'forbidden') return words.refused(outcome.command);
  if (outcome.type === 'other-setup') return words.otherSetup;
  return loss === undefined ? '' : words.lost(saidIn(loss.reason, run.file, language));
}
