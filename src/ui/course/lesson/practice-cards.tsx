/** The cards of Practice in Learn: a round for each role, and the generated questions of features. */
import type { ReactNode } from 'react';
import { decisionWords, ROLE_KINDS, ROUND_ROLES, type RoundRole } from '#scenario';
import { Icon } from '../../controls/icon.tsx';
import { lazy } from '../../controls/loading/lazy.ts';
import { features } from '../../installed-features.ts';
import { useText } from '../../session-context.tsx';
import { openLesson } from '../../state/open-lesson.ts';
import { CourseCard } from './course-list.tsx';
import styles from './learn-screen.module.css';
import { masteredKinds, nextRound, stepReached, useProgress } from './progress.ts';
import { lessonLink } from './titles.ts';

const FEATURE_CARDS = features()
  .all.filter(({ inCourse }) => inCourse)
  .map(({ id }) => ({ id, Cards: lazy(async () => (await features().fetchScreen(id)).PracticeCards ?? (() => null)) }));

export function PracticeCards(): ReactNode {
  return (
    <>
      {ROUND_ROLES.map((role) => (
        <RoundCard key={role} of={role} />
      ))}
      {FEATURE_CARDS.map(({ id, Cards }) => (
        <Cards key={id} />
      ))}
    </>
  );
}

function RoundCard({ of: role }: { readonly of: RoundRole }): ReactNode {
  const words = decisionWords(useText().language);
  const progress = useProgress();
  const round = nextRound(progress, role);
  const mastered = masteredKinds(progress, role);
  const kinds = ROLE_KINDS[role];
  const about = (
    <>
      {words.sentences([stepReached(round) > 0 ? words.halfDone : words.about[role], words.mastered(mastered.length, kinds.length)])}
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
    </>
  );
  return (
    <CourseCard href={lessonLink(round)} onOpen={() => openLesson(round)} title={words.titles[role]} about={about}>
      {mastered.length === kinds.length && <Icon name="check" />}
    </CourseCard>
  );
}
