/** Links to comparisons, one for each kind of `versus`. They show the two steps that they showed in 1.3.0. */
import { framesShown, openCompared } from '#testkit/ui/compare/comparison';
import { storedText, testFormats } from './released.testkit.ts';

testFormats(
  JSON.parse(storedText('src/ui/compare/golden/links.json')).map(({ link, hashes }) => ({
    format: `\`versus\` in a link: ${/versus=(\w+)/.exec(link)[1]}`,
    open: async () => framesShown((await openCompared({ fragment: link })).comparison).map(({ hash }) => hash),
    means: hashes,
  })),
);
