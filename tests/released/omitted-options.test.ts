/**
 * Texts that omit the real program's options, as the page of each release stored them. "A disruptive member" plays only with the defaults
 * of 1.10.0, and "A stopped leader" plays with both sets. The hashes are those that the releases showed.
 */
import { readDocuments } from '#features/homework/core/documents.ts';
import { completed, decodeLink, readVersus, runLesson, runScenario, secondRunInSteps, withOmittedOptions } from '#scenario';
import { sheetOf } from '#testkit/features/homework/core/homework';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { golden, testFormats } from './released.testkit.ts';

const DISRUPTIVE_IN_1_10 = 6183943949336517;
const STOPPED_IN_1_10 = 3247601787771710;
const STOPPED_IN_2_0 = 5692808993689487;
/** Both runs of the comparison at step 29. */
const COMPARED = [2035693191960669, 2035693191960669];

/** The lesson that needs the earlier defaults first waits 20,000 frames in vain, so each text is played only once. */
const runs = new Map();
function played(source) {
  if (!runs.has(source)) runs.set(source, runLesson(source, 'en', WITH_PROGRAMS));
  return runs.get(source).ok ? runs.get(source).run : undefined;
}

const hashOf = (source) => played(source)?.frames.at(-1).hash;

function comparedHashes(scenario, versus) {
  const first = { scenario, frames: runScenario(scenario, 29).frames };
  const second = completed(secondRunInSteps(first, readVersus(versus, scenario).versus, {}));
  return [scenario, second.scenario].map((each) => runScenario(each, 29).last.hash);
}

for (const release of ['1.10.0', '2.0.0']) {
  const { link, localStorage } = JSON.parse(golden(`omitted-options-${release}.json`));
  const itemsOf = (kind) => Object.entries(localStorage).filter(([key]) => key.startsWith(`flotilla/${kind}/`));
  const drafts = itemsOf('draft').map(([, text]) => JSON.parse(text).source);
  const parts = itemsOf('lecture').flatMap(([, text]) => JSON.parse(text).parts.map(({ source }) => source));
  const titled = (sources, title) => sources.find((source) => source.startsWith(`scenario: ${title}`));
  testFormats([
    {
      format: `a draft and a lecture part of ${release} that play only with the earlier defaults`,
      open: () => [drafts, parts].map((sources) => hashOf(titled(sources, 'A disruptive member'))),
      means: [DISRUPTIVE_IN_1_10, DISRUPTIVE_IN_1_10],
    },
    {
      format: `a draft of ${release} that plays with both sets of defaults, and each answer to the editor’s question`,
      open() {
        const source = titled(drafts, 'A stopped leader');
        return [source, withOmittedOptions(source, 'real'), withOmittedOptions(source, 'earlier')].map(hashOf);
      },
      means: [STOPPED_IN_2_0, STOPPED_IN_2_0, STOPPED_IN_1_10],
    },
    {
      format: `an assignment of ${release} with a lesson that plays only with the earlier defaults`,
      async open() {
        const [[key, text]] = itemsOf('homework/set');
        const { fingerprint, tasks } = await sheetOf(readDocuments(text)[0].document);
        return { hasSameFingerprint: key.endsWith(`/${fingerprint}`), questions: tasks.length };
      },
      means: { hasSameFingerprint: true, questions: 1 },
    },
    {
      format: `a link and a slide of ${release} that compare with raftexample`,
      open() {
        const { scenario, versus } = decodeLink(link, () => undefined).value;
        const slide = played(titled([...parts, ...drafts], 'raftexample: off versus'));
        return [comparedHashes(scenario, versus), comparedHashes(slide.scenario, slide.file.versus)];
      },
      means: [COMPARED, COMPARED],
    },
  ]);
}
