import { ADDRESSABLE_RULES, PresetSource, ruleName, ruleSource } from '#scenario';

/** Returns the run that keeps a rule, as a preset that no list shows; undefined if no rule has this name. */
export function rulePreset(name: string): PresetSource | undefined {
  const rule = ADDRESSABLE_RULES.find((each) => ruleName(each) === name);
  return rule && new PresetSource(name, ruleSource(rule), undefined);
}
