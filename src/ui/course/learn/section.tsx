/** A section of a chapter: the problem, the rule with its picture, pair or proof, and the reasons with theirs. */
import type { ReactNode } from 'react';
import { useText } from '../../session-context.tsx';
import type { Chapter } from '../lesson/chapters.ts';
import { isProofId, type PlacedPicture, pairsIn, splitAtPictures, takePictures } from '../lesson/unit/pictures.ts';
import { courseSection } from '../lesson/unit/sections.ts';
import { RunPicture } from '../slides/pictures/run-picture.tsx';
import { SlideText } from '../slides/slide-text.tsx';
import { PairFigure } from './figures/pair-figure.tsx';
import { ProofFigure } from './figures/proof-figure.tsx';
import styles from './section.module.css';

/** A link to a generated question names its place in the chapter, to which that screen's Back returns. */
function withWayBack(text: string, { id }: Chapter): string {
  return text.replace(/\(#practice\?question=(\w+)\)/g, `(#practice?question=$1&chapter=${id}&after=$1)`);
}

export function Section({ id, chapter }: { readonly id: string; readonly chapter: Chapter }): ReactNode {
  const { title, problem, rule, reason } = courseSection(id, useText().language);
  const pairs = pairsIn([problem, rule, reason].join('\n'));
  const { text, pictures } = takePictures(rule);
  const isBeside = pictures.some(({ name }) => !isProofId(name) && !pairs.has(name));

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
    whole !== '' &&
    splitAtPictures(whole).map((part) =>
      typeof part === 'string' ? (
        <SlideText key={part} text={withWayBack(part, chapter).replace(/(?<=\bx) = /g, '\u00a0=\u00a0')} />
      ) : (
        figureOf(part)
      ),
    );
  return (
    <section className={styles.section} data-section={id}>
      <h3>{title}</h3>
      {prose(problem)}
      {rule !== '' && (
        <div className={styles.rule} data-illustrated={isBeside}>
          {prose(text)}
          {pictures.map(figureOf)}
        </div>
      )}
      {prose(reason)}
    </section>
  );
}
