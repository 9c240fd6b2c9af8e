/** The ways in which a student continues earlier work: from another device, or from under another name. */
import { type ReactNode, useState } from 'react';
import { sourcesOfFiles } from '#input';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { Picker } from '#ui/kit/files.ts';
import { Box, Note, Row } from '#ui/kit/pages.ts';
import { type Assignment, fingerprintOf, type Result } from '../core/index.ts';
import { HOMEWORK_WORDS } from '../text/index.ts';
import styles from './homework.module.css';
import { grade, openSources, reportInputError } from './opening.ts';
import { showView } from './route.ts';
import { useStoredHomework } from './state.ts';
import { homework } from './stored-homework.ts';
import { continueWork } from './work.ts';

interface ContinueOfferProps {
  readonly result: Result;
  readonly assignment: Assignment | undefined;
}

/** A result that is opened by itself may be the student's own. It does not contain its assignment, which may have to be opened again. */
function ContinueOffer({ result, assignment }: ContinueOfferProps): ReactNode {
  const { solve: words, notes, untitled } = useWords(HOMEWORK_WORDS).homework;
  const [adopted, setAdopted] = useState<{ readonly isConsistent: boolean }>();
  const isKnown = assignment !== undefined && fingerprintOf(assignment) === result.assignment;
  const resume = (): void => {
    const isConsistent = continueWork(result);
    // The student sees a contradiction before leaving this screen.
    if (!isKnown || (!isConsistent && adopted === undefined)) setAdopted({ isConsistent });
    else void showView('solve', assignment);
  };
  return (
    <Box className={styles.section}>
      <Row>
        <p className={styles.grow} aria-live="polite">
          {adopted === undefined
            ? words.isYours(notes.who(result.name, result.student), result.title || untitled)
            : !isKnown && words.needsAssignment(result.title || untitled)}{' '}
          {adopted?.isConsistent === false && words.keptOwn}
        </p>
        {(adopted === undefined || isKnown) && (
          <Button kind="strong" onClick={resume}>
            {words.resume}
          </Button>
        )}
      </Row>
    </Box>
  );
}

/** A result that is opened in a browser that has not written its assignment. */
export function OwnResult({ result }: { readonly result: Result }): ReactNode {
  const { solve: words, theLink } = useWords(HOMEWORK_WORDS).homework;
  const taken = useStoredHomework().taken();
  return (
    <>
      <ContinueOffer result={result} assignment={taken.find((each) => fingerprintOf(each) === result.assignment)} />
      <Row>
        <Button kind="link" onClick={() => void grade([{ ok: true, document: result, source: theLink }], false)}>
          {words.notMine}
        </Button>
      </Row>
    </>
  );
}

/** Asks about the answers that were given with the student's id and another name. They may be a classmate's, or precede a correction. */
export function OtherName({ work, earlier }: { readonly work: Result; readonly earlier: Result }): ReactNode {
  const { otherName: words } = useWords(HOMEWORK_WORDS).homework.solve;
  const [isDeclined, setDeclined] = useState(false);
  if (isDeclined) return null;
  return (
    <Box className={styles.section}>
      <Row>
        <p className={styles.grow} role="status">
          {words.question(earlier.student, earlier.name || earlier.student)}
        </p>
        <Button onClick={() => homework.rename(earlier, work.name)}>{words.mine}</Button>
        <Button onClick={() => setDeclined(true)}>{words.notMine}</Button>
      </Row>
    </Box>
  );
}

export function ChooseResult(): ReactNode {
  const { solve: words } = useWords(HOMEWORK_WORDS).homework;
  return (
    <Row>
      <Note>{words.elsewhere}</Note>
      <Picker kind="link" label={words.chooseResult} onPick={(files) => openSources(sourcesOfFiles(files)).catch(reportInputError)} />
    </Row>
  );
}
