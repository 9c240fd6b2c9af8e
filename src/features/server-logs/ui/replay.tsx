/** The incident in the simulator: an ordinary run, with the faults as bookmarks. */
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Note } from '#ui/kit/pages.ts';
import { openRun } from '#ui/kit/run.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import type { Replay, ReplayedFault, Report } from '../core/index.ts';
import { LOGS_WORDS } from '../text/index.ts';
import { clockOf, memberName, memberNames } from '../view/index.ts';
import { showScreen } from './incident.ts';
import styles from './server-logs.module.css';

interface ReplayProps {
  readonly report: Report;
  readonly replay: Replay;
}

function useFaultText(report: Report): (fault: ReplayedFault) => string {
  const text = useWords(LOGS_WORDS);
  const clock = clockOf(report);
  return ({ at, type, members }) => `${clock(at)} ${text.serverLogs.replay.fault[type](memberNames(text, members))}`;
}

export function PlayButton({ report, replay }: ReplayProps) {
  const { replay: words } = useWords(LOGS_WORDS).serverLogs;
  const session = useSession();
  const faultText = useFaultText(report);
  const play = () => {
    showScreen('incident-replay');
    const beats = replay.faults.map((fault) => ({ frame: fault.frame, name: faultText(fault), note: '' }));
    void openRun(session, replay.scenario, replay.frame, beats).then(() => session.play());
  };
  return <Button onClick={play}>{words.play}</Button>;
}

/** Beside the stage, while that run is open: where it comes out otherwise, and the way to each fault. */
export function Replayed({ report, replay }: ReplayProps) {
  const text = useWords(LOGS_WORDS);
  const { replay: words } = text.serverLogs;
  const session = useSession();
  const faultText = useFaultText(report);
  const isOpen = useSessionState(({ name }) => name === replay.scenario.name);
  if (!isOpen) return <PlayButton report={report} replay={replay} />;
  const { leaders, simulated, members, faults, isShortened } = replay;
  return (
    <section aria-label={words.name}>
      <Note>
        {words.nodes(members.map((label) => memberName(text, label)))}{' '}
        {leaders.join() === simulated.join() ? words.same : words.differs(leaders.join(', '), simulated.join(', '))}
        {isShortened && ` ${words.shortened}`}
      </Note>
      <div className={styles.faults}>
        {faults.map((fault) => (
          <Button key={`${fault.frame} ${fault.type}`} onClick={() => void session.runTo(fault.frame)}>
            {faultText(fault)}
          </Button>
        ))}
      </div>
    </section>
  );
}
