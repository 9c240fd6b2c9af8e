/** The cards of Practice in Learn: a round for each role, and the generated questions of features. */

import type { ReactNode } from 'react';
import { decisionWords, ROLE_KINDS, ROUND_ROLES, type RoundRole } from '#scenario';
import { COURSE_WORDS } from '#view/text';
import { Icon } from '../../controls/icon.tsx';
import { lazy } from '../../controls/loading/lazy.ts';
import { Card, Cards } from '../../controls/screens/card.tsx';
import { Section } from '../../controls/screens/section.tsx';
import { useWords } from '../../feature-text.ts';
import { features } from '../../installed-features.ts';
import { useText } from '../../session-context.tsx';
import { openLesson } from '../../state/open-lesson.ts';
import { masteredKinds, nextRound, stepReached, useProgress } from '../lesson/progress/progress.ts';
import { lessonLink } from '../lesson/titles.ts';
import styles from './learn.module.css';

const FEATURE_CARDS = features()
  .all.filter(({ inCourse }) => inCourse)
  .map(({ id }) => ({ id, Questions: lazy(async () => (await features().fetchScreen(id)).PracticeCards ?? (() => null)) }));

export function PracticeCards(): ReactNode {
  const { book } = useWords(COURSE_WORDS).course;
  return (
    <>
      <Section title={book.decisions}>
        <Cards columns={2}>
          {ROUND_ROLES.map((role) => (
            <RoundCard key={role} of={role} />
          ))}
        </Cards>
      </Section>
      <Section title={book.questions}>
        <Cards columns={2}>
          {FEATURE_CARDS.map(({ id, Questions }) => (
            <Questions key={id} />
          ))}
        </Cards>
      </Section>
    </>
  );
}

function RoundCard({ of: role }: { readonly of: RoundRole }): ReactNode {
  const words = decisionWords(useText().language);
  const progress = useProgress();
  const round = nextRound(progress, role);
  const mastered = masteredKinds(progress, role);
  const kinds = ROLE_KINDS[role];
  return (
    <Card
      href={lessonLink(round)}
      onOpen={() => openLesson(round)}
      title={words.titles[role]}
      text={stepReached(round) > 0 ? words.halfDone : words.about[role]}
      meta={words.mastered(mastered.length, kinds.length)}
      mark={mastered.length === kinds.length && <Icon name="check" />}
    >
      <span className={styles.kinds}>
        {kinds.map((kind) => (
          <span key={kind} data-mastered={mastered.includes(kind)}>
            {mastered.includes(kind) && (
              <span role="img" aria-label={words.isMastered}>
                <Icon name="check" size={14} />
              </span>
            )}
            {words.kinds[kind]}
          </span>
        ))}
      </span>
    </Card>
  );
}
