/** A section of a chapter: the problem, the rule in a box, and the reasons, with their pictures, pairs and proofs. */

import type { ReactNode } from 'react';
import { PROGRESS_EDGES } from '#view/inspector';
import { COURSE_WORDS } from '#view/text';
import { ManualLink } from '../../controls/manual-link.tsx';
import { PartBoundary } from '../../controls/notices/failure.tsx';
import { PageLink } from '../../controls/screens/page-link.tsx';
import { useWords } from '../../feature-text.ts';
import { ProgressMachine } from '../../panels/inspector/progress-machine.tsx';
import type { Chapter, Explanation } from '../content/chapters/chapters.ts';
import { courseSection } from '../content/chapters/sections.ts';
import { isProofId, type PlacedPicture, pairsIn, splitAtPictures } from '../content/pictures/pictures.ts';
import { RunPicture } from '../slides/pictures/run-picture.tsx';
import { SlideText } from '../slides/slide-text.tsx';
import styles from './chapter.module.css';
import { LogQuestion } from './figures/log-question.tsx';
import { PairFigure } from './figures/pair-figure.tsx';
import { ProofFigure } from './figures/proof-figure.tsx';
import { toChapter } from './ways-on.tsx';

const WITHOUT_FOLLOWERS = { rows: [], edges: PROGRESS_EDGES.map((edge) => ({ ...edge, peers: [] })) };

/** Makes each scenario that a text links to offer the way back to this section. A rule opens over the chapter, and needs none. */
function withWayBack(text: string, chapter: string, section: string): string {
  return text.replace(/(?<=\]\()#(?!rule-)[\w-]+(?=\))/g, `$&?chapter=${chapter}&picture=${section}`);
}

/** Keeps a command such as "x = 5" on one line. */
export function Prose({ text }: { readonly text: string }): ReactNode {
  return <SlideText text={text.replace(/(?<=\b[xy]) = /g, '\u00a0=\u00a0')} />;
}

export function ExplanationSection({ explanation, chapter }: { readonly explanation: Explanation; readonly chapter: Chapter }): ReactNode {
  const { id, logQuestions = [], hasProgressDiagram, linksToSourceIndex } = explanation;
  const { course: words, language } = useWords(COURSE_WORDS);
  const { title, problem, rule, reason } = courseSection(id, language);
  const pairs = pairsIn([problem, rule, reason].join('\n'));

  /** A pair stands at the place of its first picture. */
  const figureOf = (picture: PlacedPicture): ReactNode => {
    const { name } = picture;
    const withoutRule = pairs.get(name);
    if (isProofId(name)) return <ProofFigure id={name} chapter={chapter} />;
    if (withoutRule !== undefined) return <PairFigure withRule={picture} withoutRule={withoutRule} chapter={chapter.id} />;
    const isInPair = [...pairs.values()].some((each) => each.name === name);
    return !isInPair && <RunPicture {...picture} page="" chapter={chapter.id} />;
  };
  const prose = (whole: string): ReactNode =>
    whole !== '' &&
    splitAtPictures(whole).map((part) =>
      typeof part === 'string' ? <Prose key={part} text={part} /> : <PartBoundary key={part.name}>{figureOf(part)}</PartBoundary>,
    );
  return (
    <section className={styles.section} data-section={id}>
      <h2>
        <PageLink to={toChapter(chapter.id, id)} tabIndex={-1}>
          {title}
        </PageLink>
      </h2>
      {prose(problem)}
      <div className={styles.rule}>{prose(rule)}</div>
      {hasProgressDiagram && (
        <div className={styles.diagram}>
          <ProgressMachine table={WITHOUT_FOLLOWERS} />
        </div>
      )}
      {prose(withWayBack(reason, chapter.id, id))}
      {linksToSourceIndex && (
        <p>
          <ManualLink page="etcd-source">{words.sourceIndex}</ManualLink>
        </p>
      )}
      {logQuestions.map((kind) => (
        <PartBoundary key={kind}>
          <LogQuestion kind={kind} />
        </PartBoundary>
      ))}
    </section>
  );
}
