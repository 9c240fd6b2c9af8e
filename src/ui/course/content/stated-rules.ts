/**
 * The rules of the catalogue that the built-in sections, runs and proofs state, so that each can offer their stories.
 * A run's file cannot list them, because lectures and assignments hold copies of its text.
 */
import { type CatalogueRule, RULE_CATALOGUE } from '#scenario';
import type { DeckPart } from '../slides/deck.ts';
import { linkedRules } from '../slides/linked-rules.ts';
import { takePictures } from './pictures/pictures.ts';

type RuleTable = Readonly<Record<string, readonly CatalogueRule['id'][]>>;

/** The rules that a section states although the catalogue assigns them to another section. */
export const FURTHER_RULES_BY_SECTION: RuleTable = {
  majorities: ['majority-suffices', 'commit-majority'],
  roles: ['lower-term'],
  election: ['one-vote', 'election-restriction'],
  'election-safety': ['saved-vote', 'saved-term', 'fsync'],
  replication: ['match-index'],
  'consistency-check': ['conflicts-only'],
  'old-leader': ['step-down'],
  repair: ['consistency-check', 'conflicts-only'],
  conflicts: ['commit-limit'],
  'log-matching': ['consistency-check'],
  restriction: ['last-term'],
  'last-term': ['election-restriction'],
  'earlier-terms': ['append-only'],
  'no-op': ['commit-before-read'],
  'leader-completeness': ['election-restriction', 'own-term-commit'],
  persistence: ['fsync'],
  linearizability: ['serial-numbers'],
  'read-index': ['no-op'],
};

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
  'paper-figure-4': ['majority-suffices', 'step-down'],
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
  'unit-joint': ['joint-consensus'],
  'unit-overlap': ['election-restriction'],
  'unit-partition': ['commit-majority'],
  'unit-read': ['read-index'],
  'unit-repair': ['consistency-check', 'conflicts-only'],
  'unit-restart': ['saved-vote', 'saved-term', 'fsync'],
  'unit-restriction': ['election-restriction', 'last-term'],
  'unit-retry': ['serial-numbers'],
  'unit-split-vote': ['majority', 'one-vote', 'random-timeouts'],
  'unit-write': ['commit-majority'],
};

function rulesIn(table: RuleTable, name: string): readonly CatalogueRule[] {
  return Object.hasOwn(table, name) ? RULE_CATALOGUE.filter(({ id }) => table[name]?.includes(id)) : [];
}

/** The rules that the section teaches come first. */
export function rulesOfSection(section: string): readonly CatalogueRule[] {
  return [...RULE_CATALOGUE.filter(({ course }) => course === section), ...rulesIn(FURTHER_RULES_BY_SECTION, section)];
}

/** Returns the rules that a slide links to, and those of the proofs on it. */
export function rulesOfSlide(text: string): readonly CatalogueRule[] {
  const ofProofs = takePictures(text).pictures.flatMap(({ name }) => rulesIn(RULES_BY_DEMONSTRATION, name));
  return [...new Set([...linkedRules(text), ...ofProofs])];
}

/** A run is recognized by its scenario's name, so it has the same rules in a copy of a lecture. */
export function rulesOfPart(part: DeckPart): readonly CatalogueRule[] {
  if (part.type === 'experiment') return rulesIn(RULES_BY_DEMONSTRATION, part.experiment);
  if (part.type !== 'lesson') return rulesOfSlide(part.text);
  const [, name = ''] = /^scenario: *(\S+)/m.exec(part.source) ?? [];
  return rulesIn(RULES_BY_DEMONSTRATION, name);
}
