/** A section of a chapter: the problem, the rule in a box, and the reasons, with their pictures, pairs and proofs. */
import type { ReactNode } from 'react';
import { useText } from '../../session-context.tsx';
import type { Chapter, Explanation } from '../content/chapters/chapters.ts';
import { courseSection } from '../content/chapters/sections.ts';
import { isProofId, type PlacedPicture, pairsIn, splitAtPictures } from '../content/pictures/pictures.ts';
import { RunPicture } from '../slides/pictures/run-picture.tsx';
import { SlideText } from '../slides/slide-text.tsx';
import { LogQuestion } from './figures/log-question.tsx';
import { PairFigure } from './figures/pair-figure.tsx';
import { ProofFigure } from './figures/proof-figure.tsx';
import styles from './section.module.css';

/** Keeps a command such as "x = 5" on one line. */
export function Prose({ text }: { readonly text: string }): ReactNode {
  return <SlideText text={text.replace(/(?<=\b[xy]) = /g, '\u00a0=\u00a0')} />;
}

export function Section({ explanation, chapter }: { readonly explanation: Explanation; readonly chapter: Chapter }): ReactNode {
  const { id, logQuestions = [] } = explanation;
  const { title, problem, rule, reason } = courseSection(id, useText().language);
  const pairs = pairsIn([problem, rule, reason].join('\n'));

  /** A pair stands at the place of its first picture. */
  const figureOf = (picture: PlacedPicture): ReactNode => {
    const { name } = picture;
    const withoutRule = pairs.get(name);
    if (isProofId(name)) return <ProofFigure key={name} id={name} chapter={chapter} />;
    if (withoutRule !== undefined) return <PairFigure key={name} withRule={picture} withoutRule={withoutRule} chapter={chapter.id} />;
    const isInPair = [...pairs.values()].some((each) => each.name === name);
    return !isInPair && <RunPicture key={name} {...picture} page="" chapter={chapter.id} />;
  };
  const prose = (whole: string): ReactNode =>
    whole !== '' && splitAtPictures(whole).map((part) => (typeof part === 'string' ? <Prose key={part} text={part} /> : figureOf(part)));
  return (
    <section className={styles.section} data-section={id}>
      <h3>{title}</h3>
      {prose(problem)}
      <div className={styles.rule}>{prose(rule)}</div>
      {prose(reason)}
      {logQuestions.map((kind) => (
        <LogQuestion key={kind} kind={kind} />
      ))}
    </section>
  );
}
