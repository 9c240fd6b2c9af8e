/** All that a node knows when it decides: its state, and the message drawn above its log. */
import type { CSSProperties, ReactNode } from 'react';
import { actionOf, decisionWords, inputLines, type Situation, situationText, stateLines } from '#scenario';
import { termColour } from '#view/frame';
import { useText } from '../../session-context.tsx';
import { useHasRoomForExercise } from '../../state/layout.ts';
import styles from './board.module.css';
import { BoardFacts } from './board-facts.tsx';
import { HasWideCells, LogRow, ProgressRows, RequestRow, type RowProps } from './board-rows.tsx';

const MAX_WIDE_CELLS = 7;

/** The highest index that the board shows. */
function lastIndexOf({ state, input }: Situation): number {
  const args = 'args' in input ? input.args : undefined;
  const named = args === undefined ? 0 : 'entries' in args ? args.prevLogIndex + args.entries.length : args.lastLogIndex;
  // nextIndex can point past the leader's log.
  const hasNext = input.type === 'appendEntriesReply' && state.role === 'leader';
  return Math.max(named, state.entries.length + (hasNext ? 1 : 0));
}

/** A message has the colour of its term, as on the ring. A timeout or a restart is grey. */
function inputColour({ input }: Situation): string {
  if ('reply' in input) return termColour(input.reply.term);
  return 'args' in input ? termColour(input.args.term) : 'ink-muted';
}

interface DecisionBoardProps extends Partial<RowProps> {
  readonly situation: Situation;
  /** The board has the width of a page. */
  readonly isExercise?: boolean;
}

export function DecisionBoard({ situation, action = actionOf(situation), isExercise = false, ...rest }: DecisionBoardProps): ReactNode {
  const words = decisionWords(useText().language);
  const [who, details] = stateLines(words, situation);
  const [title, ...fields] = inputLines(words, situation);
  const hasFacts = useHasRoomForExercise() && isExercise;
  const lastIndex = lastIndexOf(situation);
  const indexes = Array.from({ length: Math.max(1, lastIndex) }, (_, at) => at + 1);
  return (
    <div
      className={styles.board}
      data-part="decision"
      data-facts={hasFacts}
      data-input={situation.input.type}
      style={
        { '--columns': indexes.length, '--nodes': situation.clusterSize, '--message': `var(--${inputColour(situation)})` } as CSSProperties
      }
    >
      {hasFacts ? (
        <BoardFacts situation={situation} />
      ) : (
        <>
          <p className={styles.state}>
            <strong>{who}</strong> <span>{details}</span>
          </p>
          <p className={styles.input}>
            <strong>{title}</strong>
            {fields.map((line) => (
              <span key={line}> {line}</span>
            ))}
          </p>
        </>
      )}
      <div className={styles.rows}>
        {lastIndex > 0 && (
          <div className={styles.row} aria-hidden="true">
            <small>{words.rows.index}</small>
            {indexes.map((index) => (
              <small key={index}>{index}</small>
            ))}
          </div>
        )}
        <HasWideCells value={hasFacts && lastIndex <= MAX_WIDE_CELLS}>
          <RequestRow situation={situation} action={action} {...rest} />
          <LogRow situation={situation} action={action} {...rest} />
        </HasWideCells>
        {situation.input.type === 'appendEntriesReply' && <ProgressRows situation={situation} action={action} />}
      </div>
    </div>
  );
}

/** The board in place of the stage, on a slide or in a handout. */
export function DecisionPicture({ situation }: { readonly situation: Situation }): ReactNode {
  const words = decisionWords(useText().language);
  const { input, clusterSize } = situation;
  const followers = input.type === 'appendEntriesReply' ? clusterSize - 1 : 0;
  const columns = lastIndexOf(situation);
  // A long log needs the whole width, unless the followers' rows need the height more.
  const layout = columns <= 5 + followers ? 'beside' : 'below';
  // Both are multiples of the font size.
  const textHeight = 'reply' in input ? 8 : 7;
  const rowsHeight = 8 + 1.9 * followers;
  return (
    <div
      className={styles.picture}
      data-part="picture"
      role="img"
      aria-label={situationText(words, situation)}
      data-layout={columns === 0 ? 'text' : layout}
      style={{ '--text-height': textHeight, '--rows-height': rowsHeight } as CSSProperties}
    >
      <DecisionBoard situation={situation} />
    </div>
  );
}
