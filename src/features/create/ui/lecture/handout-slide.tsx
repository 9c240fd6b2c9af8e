/** A slide of text in the handout, with its pictures. */

import { type ReactNode, useEffect } from 'react';
import { type CatalogueRule, ruleAddress } from '#scenario';
import { usePrintedPage } from '#ui/kit/links.ts';
import { rulesOnOwnLines } from '#ui/kit/rules.ts';
import { isProofId, ProofOnPaper, RunPicture, SlideText, takePictures, useAreDrawnForPaper } from '#ui/kit/slides.ts';
import { useText } from '#ui/session-context.tsx';
import paper from './handout.module.css';

interface HandoutSlideProps {
  readonly text: string;
  readonly position: number;
  readonly onDone: (position: number) => void;
}

export function HandoutSlide({ text: whole, position, onDone }: HandoutSlideProps): ReactNode {
  const page = usePrintedPage();
  const { text, pictures: placed } = takePictures(whole);
  const proofs = placed.filter(({ name }) => isProofId(name));
  const pictures = placed.filter(({ name }) => !isProofId(name));
  const isDone = useAreDrawnForPaper(pictures.map(({ name }) => name));
  useEffect(() => {
    if (isDone) onDone(position);
  }, [isDone, onDone, position]);
  return (
    <div className={paper.slide} data-pictures={pictures.length}>
      <SlideText text={text} page={page} />
      {rulesOnOwnLines(text).map((rule) => (
        <RuleOnPaper key={rule.id} rule={rule} />
      ))}
      {proofs.map((proof) => (
        <ProofOnPaper key={proof.name} {...proof} />
      ))}
      {pictures.map((picture, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a text can place a picture twice.
        <RunPicture key={at} {...picture} page={page} isForPaper />
      ))}
    </div>
  );
}

/** A link cannot be followed on paper, so a rule that is a part of the lecture is told in brief, with its address. */
export function RuleOnPaper({ rule }: { readonly rule: CatalogueRule | undefined }): ReactNode {
  const page = usePrintedPage();
  const { language, screen } = useText();
  if (rule === undefined) return null;
  const { situation, consequence } = rule[language];
  const address = page + ruleAddress(rule);
  return (
    <p>
      {screen.sentences([situation, consequence])} <a href={address}>{address}</a>
    </p>
  );
}
