/**
 * The catalogue of rules. A rule's pair is a scenario file with `versus`, and opens like a preset: `#rule-one-vote`.
 * Addresses hold the ids, so a released id keeps its runs.
 */
import type { ClusterSetup } from '#sim';
import { fragmentParameters, repairFragment } from '../link/repair.ts';
import { ELECTION_RULES } from './election-rules.ts';
import { LOG_RULES } from './log-rules.ts';
import { RULE_PREFIX } from './name.ts';
import { REPLACED_RULES } from './replaced-rules.ts';
import type { RuleDefinition, RuleSwitch, RuleWords } from './rule.ts';
import { SERVICE_RULES } from './service-rules.ts';
import { RULE_WORDS_EN } from './text/en.ts';
import { RULE_WORDS_ZH } from './text/zh.ts';

export type RuleId = keyof typeof ELECTION_RULES | keyof typeof LOG_RULES | keyof typeof SERVICE_RULES | keyof typeof REPLACED_RULES;

export interface CatalogueRule extends RuleDefinition {
  readonly id: RuleId;
  readonly en: RuleWords;
  readonly zh: RuleWords;
}

function withWords(rules: Readonly<Partial<Record<RuleId, RuleDefinition>>>): readonly CatalogueRule[] {
  const entries = Object.entries(rules) as [RuleId, RuleDefinition][];
  return entries.map(([id, rule]) => ({ ...rule, id, en: RULE_WORDS_EN[id], zh: RULE_WORDS_ZH[id] }));
}

/** The rules that lists and searches offer, ordered by group. */
export const RULE_CATALOGUE: readonly CatalogueRule[] = /* @__PURE__ */ [ELECTION_RULES, LOG_RULES, SERVICE_RULES].flatMap(withWords);

/** Every rule that an address can name, including those that are no longer listed. */
export const ADDRESSABLE_RULES: readonly CatalogueRule[] = /* @__PURE__ */ RULE_CATALOGUE.concat(/* @__PURE__ */ withWords(REPLACED_RULES));

export function ruleById(id: string): CatalogueRule | undefined {
  return ADDRESSABLE_RULES.find((rule) => rule.id === id);
}

/** Returns the name of the rule's scenario. */
export function ruleName({ id }: Pick<CatalogueRule, 'id'>): string {
  return RULE_PREFIX + id;
}

/** Returns the fragment that opens the rule at its harm. */
export function ruleAddress(rule: Pick<CatalogueRule, 'id'>): string {
  return `#${ruleName(rule)}`;
}

/** The parameters that say where a rule was shown, without changing its runs or adding to them. */
const PLACE_PARAMETERS = ['step', 'versus', 'versus-step', 'view', 'screen'];

/** Returns the rule whose unchanged pair a fragment opens, at whichever step. With a step but no `versus`, it opens only the first run. */
export function ruleOfAddress(fragment: string): CatalogueRule | undefined {
  const [path, ...pairs] = repairFragment(fragment).split(/[?&]/);
  const rule = ADDRESSABLE_RULES.find((each) => ruleAddress(each) === path);
  const parameters = fragmentParameters(fragment);
  const isPair = parameters.has('versus') ? parameters.get('versus') === rule?.pair.versus : !parameters.has('step');
  return isPair && pairs.every((pair) => PLACE_PARAMETERS.some((name) => pair.startsWith(`${name}=`))) ? rule : undefined;
}

/** Returns the pair as a scenario file. */
export function ruleSource(rule: CatalogueRule): string {
  const { cluster, logs = [], steps, versus } = rule.pair;
  const section = (key: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : [`${key}:`, ...lines.map((line) => `  ${line}`)];
  return [
    `scenario: ${ruleName(rule)}`,
    `title: ${rule.en.title}`,
    `versus: ${versus}`,
    ...section('cluster', cluster),
    ...section('logs', logs),
    ...section('steps', steps),
    ...section('zh', [`"${rule.en.title}": ${rule.zh.title}`]),
    '',
  ].join('\n');
}

export function ruleWithSwitch(name: string): CatalogueRule | undefined {
  return RULE_CATALOGUE.find(({ switches, relatedBreaks = [] }) => [...switches, ...relatedBreaks].some((each) => each === name));
}

/** Returns a rule that only one of two clusters has. */
export function ruleBetween(first: ClusterSetup, second: ClusterSetup): CatalogueRule | undefined {
  const [ours, theirs] = [switchesOf(first), switchesOf(second)];
  const differing = [...theirs, ...ours].filter((name) => ours.includes(name) !== theirs.includes(name));
  const options = first.maxInflightMsgs === second.maxInflightMsgs ? [] : ['maxInflightMsgs'];
  return [...differing, ...options].map(ruleWithSwitch).find((rule) => rule !== undefined);
}

function switchesOf({ brokenRules, change, preVote, checkQuorum, electionSpread, voters }: ClusterSetup): readonly RuleSwitch[] {
  const options = { preVote, checkQuorum, electionSpread: electionSpread === 0, voters: voters % 2 === 0 };
  const names = (Object.keys(options) as (keyof typeof options)[]).filter((name) => options[name]);
  return [...brokenRules, ...(change === undefined ? [] : [change]), ...names];
}
