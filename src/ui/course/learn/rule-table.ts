/** The table of the course's summary: the rules that the course teaches, from the catalogue. */
import { RULE_CATALOGUE, ruleAddress } from '#scenario';
import type { Catalogue } from '#view/text';

/** Returns the table as the text of a slide. */
export function ruleTable({ compare: { ruleTable: words }, language }: Catalogue): string {
  const list = new Intl.ListFormat(language);
  const rows = RULE_CATALOGUE.flatMap((rule) => {
    const guarantees = rule.protects?.map((guarantee) => words.guarantees[guarantee]);
    return guarantees === undefined ? [] : [`| [${rule[language].title}](${ruleAddress(rule)}) | ${list.format(guarantees)} |`];
  });
  return [`| ${words.rule} | ${words.protects} |`, '| --- | --- |', ...rows].join('\n');
}
