/**
 * Finds out from which release a lecture's built-in runs were copied, so that they go on asking that release's questions.
 * A copy does not name its release, and two releases can have the same text for one run. The lecture's other runs then decide.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { QuestionEdition } from '#ui/kit/slides.ts';
import type { Lecture, Part } from './lecture.ts';

/** The digests of the runs in the first two built-in lectures, newest edition first. They describe past releases, and never change. */
const RELEASED_RUNS: Readonly<Record<QuestionEdition, string>> = {
  '1.7': `
    b8a06f2d 0a9c7447 4b3114f2 bd694710 4fc9c106 4e01ee19 8974e468 e7880a55 731ecc39 6d102297 0fa5d15c`,
  '1.6': `
    4f924286 79b8b7ad 65b54152 d45c584b d44ce69a a59403d1 8974e468 3bb57f0c 7b3addd5 6d102297 84e017cf`,
  '1.0': `
    d9f5d5d0 e9e217fb d30c29b3 448bc138 a2794282 3106f1ad ea0036a1 8fba0555 4544d84d 6d102297 5a807790 eb7f6b11
    40a469bf dd7d730a decebbd1 c01d41bc bf7736f3 e807d5ee 9052c222 1fe1bec2 ff1ea073 1a5589ca ed8846b8 3e1ac5ff
    4b499228 4f924286 be70c7df 65b54152 5bf88102 d44ce69a a59403d1 dd97c9be 0d45b6c5 020400f4`,
};

const EDITIONS = Object.keys(RELEASED_RUNS) as readonly QuestionEdition[];

/** Returns the editions that had exactly this part's text. An edited run has none. */
function editionsWith(part: Part): readonly QuestionEdition[] {
  if (part.type !== 'own' || !part.source.includes('scenario: unit-')) return [];
  const digest = bytesToHex(sha256(utf8ToBytes(part.source))).slice(0, 8);
  return EDITIONS.filter((edition) => RELEASED_RUNS[edition].includes(digest));
}

/** Returns the edition of each part. */
export function questionEditions({ parts }: Lecture): readonly QuestionEdition[] {
  const matches = parts.map(editionsWith);
  const countOf = (edition: QuestionEdition): number => matches.filter((editions) => editions.includes(edition)).length;
  const likeliestFirst = EDITIONS.toSorted((a, b) => countOf(b) - countOf(a));
  return matches.map((editions) => (likeliestFirst.find((edition) => editions.includes(edition)) ?? likeliestFirst[0]) as QuestionEdition);
}
