/**
 * The rules of the catalogue that the built-in runs and proofs state, so that each can offer their stories.
 * A run's file cannot list them, because lectures and assignments hold copies of its text.
 */
import { type CatalogueRule, RULE_CATALOGUE } from '#scenario';
import type { DeckPart } from '../slides/deck.ts';
import { linkedRules } from '../slides/linked-rules.ts';
import { takePictures } from './pictures/pictures.ts';

type RuleTable = Readonly<Record<string, readonly CatalogueRule['id'][]>>;

/** A demonstration is a run, an experiment or a proof in one of the lectures. */
export const RULES_BY_DEMONSTRATION: RuleTable = {
  '01-why-replicate': ['majority', 'majority-suffices'],
  '02-election': ['majority-suffices', 'one-vote', 'random-timeouts', 'heartbeat-timer', 'step-down'],
  '03-split-vote': ['majority', 'random-timeouts'],
  '04-log': ['commit-majority', 'no-op'],
  '06-partition': ['step-down', 'commit-majority'],
  '11-reads': ['read-index'],
  'exactly-once': ['no-op', 'serial-numbers'],
  'figure-7-election': ['election-restriction', 'last-term'],
  'figure-10': ['joint-consensus'],
  'figure-11': ['joint-consensus'],
  'figure-16-top': ['random-timeouts'],
  'paper-figure-2': [
    'majority',
    'heartbeat-timer',
    'commit-majority',
    'match-index',
    'one-vote',
    'step-down',
    'lower-term',
    'election-restriction',
    'consistency-check',
    'conflicts-only',
    'commit-limit',
    'own-term-commit',
  ],
  'paper-figure-3': ['one-vote', 'append-only'],
  'paper-figure-4': ['majority', 'majority-suffices', 'step-down'],
  'paper-figure-7': ['consistency-check', 'conflicts-only'],
  'paper-figure-8': ['last-term', 'own-term-commit'],
  'proof-election-safety': ['majority', 'one-vote', 'saved-vote'],
  'proof-log-matching': ['consistency-check', 'append-only'],
  'proof-leader-completeness': ['election-restriction', 'own-term-commit'],
  'unit-direct-switch': ['joint-consensus'],
  'unit-disk': ['fsync'],
  'unit-election': ['majority-suffices', 'one-vote', 'heartbeat-timer'],
  'unit-figure-8': ['last-term', 'own-term-commit'],
  'unit-figure-8e': ['own-term-commit'],
  'unit-joint': ['joint-consensus', 'join-as-learner'],
  'unit-overlap': ['election-restriction'],
  'unit-partition': ['commit-majority'],
  'unit-read': ['read-index'],
  'unit-repair': ['consistency-check', 'conflicts-only'],
  'unit-restart': ['saved-vote', 'saved-term', 'fsync'],
  'unit-restriction': ['election-restriction', 'last-term'],
  'unit-retry': ['serial-numbers'],
  'unit-snapshot': ['snapshot-suffix'],
  'unit-split-vote': ['majority', 'one-vote', 'random-timeouts'],
  'unit-write': ['commit-majority'],
};

function rulesOfDemonstration(name: string): readonly CatalogueRule[] {
  const ids = Object.hasOwn(RULES_BY_DEMONSTRATION, name) ? RULES_BY_DEMONSTRATION[name] : [];
  return RULE_CATALOGUE.filter(({ id }) => ids?.includes(id));
}

/** Returns the rules that a slide links to, and those of the proofs on it. */
export function rulesOfSlide(text: string): readonly CatalogueRule[] {
  const ofProofs = takePictures(text).pictures.flatMap(({ name }) => rulesOfDemonstration(name));
  return [...new Set([...linkedRules(text), ...ofProofs])];
}

/** A run is recognized by its scenario's name, so it has the same rules in a copy of a lecture. */
export function rulesOfPart(part: DeckPart): readonly CatalogueRule[] {
  if (part.type === 'experiment') return rulesOfDemonstration(part.experiment);
  if (part.type !== 'lesson') return rulesOfSlide(part.text);
  const [, name = ''] = /^scenario: *(\S+)/m.exec(part.source) ?? [];
  return rulesOfDemonstration(name);
}
