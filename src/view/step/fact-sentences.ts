/** Everything that a node noticed in one step, fact by fact: what the story in short leaves out. */

import { REMEMBERED } from '#node';
import type { AnyFact } from '../frame/fact-types.ts';
import { opText } from '../log/request-text.ts';
import type { Catalogue } from '../text/catalogue.ts';
import type { MessageNamer } from '../text/message-names.ts';
import { failureText } from './faults/failure-text.ts';
import { recoverySteps } from './faults/recovery-text.ts';

/** One sentence each; a start has several. In the order noticed. */
export function factSentences(text: Catalogue, facts: readonly AnyFact[]): readonly string[] {
  return facts.flatMap((fact) => sentencesOf(text, fact));
}

function sentencesOf(text: Catalogue, fact: AnyFact): readonly string[] {
  const { applied, repeated, tooOld } = text.faults.session;
  switch (fact.type) {
    case 'Recovered':
      return recoverySteps(text, fact);
    case 'Stopped':
      return [failureText(text, fact.failure)];
    case 'Applied':
      return [applied(fact.index, opText(text, fact.op))];
    case 'RequestRepeated':
      return [repeated(fact.index, fact.first, opText(text, fact.op))];
    case 'RequestTooOld':
      return [tooOld(fact.index, opText(text, fact.op), REMEMBERED)];
    default:
      // Each kind has a function of its own kind of fact: TypeScript cannot follow the pair through the index.
      return [(text.facts[fact.type] as (fact: AnyFact, nameOf: MessageNamer) => string)(fact, text.messageName)];
  }
}
