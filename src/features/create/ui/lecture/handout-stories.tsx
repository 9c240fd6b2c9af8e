/** The stories of a part in the handout. A link cannot be followed on paper, so each story is printed with its last scene. */
import { type ReactNode, useMemo } from 'react';
import { type CatalogueRule, ruleAddress } from '#scenario';
import { usePrintedPage } from '#ui/kit/links.ts';
import { rulesOnOwnLines } from '#ui/kit/rules.ts';
import { closingStory, type DeckPart, picturesOfRule, RunPicture, takePictures } from '#ui/kit/slides.ts';
import { useText } from '#ui/session-context.tsx';
import paper from './handout.module.css';

/** Returns the rules that the part links to or ends with, except those whose pictures its slide already shows. */
function storiesOf(part: DeckPart): readonly CatalogueRule[] {
  const text = 'text' in part ? part.text : '';
  const shown = takePictures(text).pictures.map(({ name }) => name);
  const rules = new Set([...rulesOnOwnLines(text), closingStory(part) ?? []].flat());
  return [...rules].filter((rule) => !Object.keys(picturesOfRule(rule)).every((name) => shown.includes(name)));
}

export function storyPictureNames(part: DeckPart): readonly string[] {
  return storiesOf(part).flatMap((rule) => Object.keys(picturesOfRule(rule)));
}

export function HandoutStories({ part }: { readonly part: DeckPart }): ReactNode {
  return storiesOf(part).map((rule) => <Story key={rule.id} rule={rule} slideText={'text' in part ? part.text : ''} />);
}

function Story({ rule, slideText }: { readonly rule: CatalogueRule; readonly slideText: string }): ReactNode {
  const { language, compare } = useText();
  const address = usePrintedPage() + ruleAddress(rule);
  const pictures = useMemo(() => Object.entries(picturesOfRule(rule)), [rule]);
  const { title, situation, results } = rule[language];
  return (
    <div className={`${paper.slide} ${paper.story}`} data-pictures={pictures.length} data-story={rule.id}>
      <div>
        <h4>{compare.whyRule(title)}</h4>
        <p>
          {!slideText.includes(situation) && situation} <a href={address}>{address}</a>
        </p>
      </div>
      {pictures.map(([name, spec], side) => (
        <RunPicture key={name} name={name} spec={spec} caption={results[side] ?? ''} isForPaper />
      ))}
    </div>
  );
}
