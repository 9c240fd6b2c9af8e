/** Checks of the sentences that only the headline of a comparison has. */
import { NODE, NUMBER } from './patterns.testkit.ts';

export const CONTRAST_CHECKS = [
  [
    'compare.stillLeads',
    `${NODE} still leads term ${NUMBER}`,
    (run, id, term) => run.node(id).health === 'up' && run.node(id).state === 'StateLeader' && run.node(id).term === +term,
  ],
];
