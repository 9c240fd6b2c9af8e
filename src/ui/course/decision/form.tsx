/** The board of a decision with its controls. They depend on the type of input alone, and start at the node's present state. */
import type { ReactNode } from 'react';
import { ACTION_PARTS, type ActionPart, type Decision, decisionWords, type NodeAction, wrongParts } from '#scenario';
import { Button } from '../../controls/button.tsx';
import { NumberInput } from '../../controls/number-input.tsx';
import { Box, Note } from '../../controls/screens/section.tsx';
import { Segmented } from '../../controls/segmented.tsx';
import { useText } from '../../session-context.tsx';
import { DecisionBoard } from './board.tsx';
import styles from './form.module.css';

const ROLES = ['follower', 'candidate', 'leader'] as const;

interface DecisionFormProps {
  readonly decision: Decision;
  readonly action: NodeAction;
  /** Locks the controls, and marks the wrong parts. */
  readonly isJudged: boolean;
  readonly onChange: (action: NodeAction) => void;
  readonly onSubmit: (action: NodeAction) => void;
  /** The accessible name. The caller shows the question above the form. */
  readonly question: string;
}

export function DecisionForm({ decision, action, isJudged, onChange, onSubmit, question }: DecisionFormProps): ReactNode {
  const words = decisionWords(useText().language);
  const { type } = decision.input;
  const parts = ACTION_PARTS[type];
  const wrong = isJudged ? wrongParts(decision, action) : [];
  const change = (part: Partial<NodeAction>): void => onChange({ ...action, ...part });
  const replies = parts.includes('accepts') ? words.replies[type === 'requestVote' ? 'vote' : 'append'] : undefined;
  const hasEntries = decision.input.type === 'appendEntries' && decision.input.args.entries.length > 0;
  return (
    <fieldset className={styles.form} aria-label={question} disabled={isJudged} data-number-form>
      <Box className={styles.situation}>
        <DecisionBoard
          situation={decision}
          action={action}
          correct={isJudged ? decision.key : undefined}
          onChange={parts.includes('log') ? change : undefined}
          isExercise
        />
      </Box>
      <ol className={styles.steps} data-density="roomy">
        {parts.includes('log') && (
          <AnswerStep name="log">
            <Note>{hasEntries ? words.hints.store : words.hints.remove}</Note>
          </AnswerStep>
        )}
        <AnswerStep name="state">
          {parts.map(
            (part) =>
              part !== 'accepts' &&
              part !== 'log' && <Control key={part} {...{ part, decision, action }} isWrong={wrong.includes(part)} onChange={change} />,
          )}
        </AnswerStep>
        <AnswerStep name={replies ? 'reply' : 'finish'}>
          {isJudged && replies ? (
            <Field name={words.parts.accepts} isWrong={wrong.includes('accepts')}>
              <b className={styles.reply}>{action.accepts ? replies.yes : replies.no}</b>
            </Field>
          ) : (
            <>
              {replies && (
                <Button kind="strong" type="submit" onClick={() => onSubmit({ ...action, accepts: true })}>
                  {replies.yes}
                </Button>
              )}
              <Button kind="strong" type="submit" onClick={() => onSubmit({ ...action, accepts: false })}>
                {replies?.no ?? words.done}
              </Button>
            </>
          )}
        </AnswerStep>
      </ol>
    </fieldset>
  );
}

function AnswerStep({ name, children }: { readonly name: 'log' | 'state' | 'reply' | 'finish'; readonly children: ReactNode }): ReactNode {
  const words = decisionWords(useText().language);
  return (
    <li className={styles.step} data-answers={name}>
      <strong>{words.steps[name]}</strong>
      <div className={styles.controls} data-number-alerts>
        {children}
      </div>
    </li>
  );
}

function Field({ name, isWrong, children }: { readonly name: string; readonly isWrong: boolean; readonly children: ReactNode }): ReactNode {
  const words = decisionWords(useText().language);
  return (
    <div className={styles.field} data-wrong={isWrong}>
      <span>{isWrong ? words.wrongPart(name) : name}</span>
      {children}
    </div>
  );
}

interface ControlProps {
  readonly part: Exclude<ActionPart, 'accepts' | 'log'>;
  readonly decision: Decision;
  readonly action: NodeAction;
  readonly isWrong: boolean;
  readonly onChange: (change: Partial<NodeAction>) => void;
}

function Control({ part, decision: { input, clusterSize }, action, isWrong, onChange }: ControlProps): ReactNode {
  const words = decisionWords(useText().language);
  const name = words.parts[part] + ((part === 'match' || part === 'next') && 'from' in input ? `[${input.from}]` : '');
  const votes = Array.from({ length: clusterSize + 1 }, (_, node) => ({ value: `${node}`, content: words.node(node) }));
  return (
    <Field name={name} isWrong={isWrong}>
      {part === 'role' ? (
        <Segmented
          label={name}
          segments={ROLES.map((value) => ({ value, content: words.roles[value] }))}
          chosen={action.role}
          onChoose={(role) => onChange({ role })}
        />
      ) : part === 'vote' ? (
        <Segmented
          label={name}
          data-wraps=""
          segments={votes}
          chosen={`${action.vote}`}
          onChoose={(vote) => onChange({ vote: Number(vote) })}
        />
      ) : (
        <Stepper name={name} value={action[part]} onChange={(value) => onChange({ [part]: value })} />
      )}
    </Field>
  );
}

/** The largest number that a stored answer can hold. */
const MOST = 99_999;

/** The keyboard uses the field, by typing or with the up and down arrows, so the buttons are not tab stops. */
function Stepper({
  name,
  value,
  onChange,
}: {
  readonly name: string;
  readonly value: number;
  readonly onChange: (value: number) => void;
}): ReactNode {
  const words = decisionWords(useText().language);
  return (
    <div className={styles.stepper}>
      <Button kind="icon" aria-label={words.lower(name)} tabIndex={-1} data-low="" onClick={() => onChange(Math.max(0, value - 1))}>
        −
      </Button>
      <NumberInput
        name={name}
        aria-label={name}
        range={{ most: MOST }}
        value={value}
        onFocus={({ target }) => target.select()}
        onChange={onChange}
      />
      <Button kind="icon" aria-label={words.raise(name)} tabIndex={-1} data-low="" onClick={() => onChange(Math.min(MOST, value + 1))}>
        +
      </Button>
    </div>
  );
}
