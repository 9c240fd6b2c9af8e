/** Puts a verdict into sentences, for the page and for the command line. */
import type { ClusterSetup, Frame } from '#sim';
import { problemText } from '#view/step';
import type { Catalogue, Words } from '#view/text';
import { RULE_SOURCES } from '../core/referee/rules.ts';
import type { OWN_EN } from '../text/en.ts';

export type Verdict = NonNullable<NonNullable<ClusterSetup['code']>['verdict']>;
export type OwnCatalogue = Catalogue & { readonly own: Words<typeof OWN_EN> };

export interface VerdictText {
  readonly title: string;
  readonly rule: string;
  /** The place of the rule in the paper. */
  readonly source?: string;
  /** The actual and the expected values. */
  readonly values?: string;
}

/** A link may name any rule, also one of a newer version. */
export function isKeyOf<Table extends object>(table: Table, key: string): key is keyof Table & string {
  return Object.hasOwn(table, key);
}

/** `frame`: the frame of the mistake. A changed rule gets no advice, and a run on the stage needs no sentence on its size. */
export function verdictText(
  text: OwnCatalogue,
  verdict: Verdict,
  frame: Pick<Frame, 'handled' | 'nodes'>,
  isChangedRule = false,
  isOnStage = isChangedRule,
): VerdictText {
  const { verdict: words } = text.own;
  const { isBreach, wait, cause } = verdict;
  const finding = findingText(text, verdict, frame, !isChangedRule);
  const sentences = [
    !isOnStage && words.clusterSize(frame.nodes.length),
    finding.rule,
    verdict.rule === 'not-committed' && frame.nodes.length === 1 && words.commitsAlone,
    isBreach && words.protectsSafety,
    wait && wait.reached > 0 && words.elected(wait.elected),
    wait && wait.deposed > 0 && words.deposed(wait.deposed, wait.deposedBy),
    wait && wait.resigned > 0 && words.resigned(wait.resigned),
    wait && wait.reached > 0 && words.reached(wait.reached),
    cause && words.cause(cause.node, cause.rule),
  ];
  return { ...finding, rule: text.screen.sentences(sentences.filter((sentence) => typeof sentence === 'string')) };
}

function findingText(
  text: OwnCatalogue,
  { rule, node, frame: step, field, found, expected }: Verdict,
  frame: Pick<Frame, 'handled'>,
  hasAdvice: boolean,
): VerdictText {
  const { verdict: words, rules, outcomes } = text.own;
  if (isKeyOf(rules, rule)) {
    const [box, section] = RULE_SOURCES[rule];
    return {
      title: (section === '7' ? words.departsFromSection7 : words.departs)(node, step),
      rule: rules[rule],
      source: section === '7' ? words.snapshotSource : words.source(box, section),
      values: words.values(field, found, expected),
    };
  }
  const problem = frame.handled?.at(-1)?.problem;
  if (rule === 'program-failed' && problem !== undefined) return { title: words.stops(node, step), rule: problemText(text, problem) };
  if (rule === 'violation' && isKeyOf(text.propertyMeans, field)) {
    return { title: words.violates(text.screen.property[field], step), rule: text.propertyMeans[field] };
  }
  const title = isStall({ rule, found }) ? words.stalls : words.fails(step);
  const outcome = isKeyOf(outcomes, rule) ? outcomes[rule]({ node, seconds: found }) : rule;
  // The first sentence says what happened, and the rest is advice.
  return { title, rule: hasAdvice ? outcome : outcome.replace(/(?<=\.) .*|(?<=。).*/s, '') };
}

/** Returns true if the run failed by waiting in vain. No single call is then to blame. */
export function isStall({ rule, found }: Pick<Verdict, 'rule' | 'found'>): boolean {
  return rule === 'too-busy' || (found !== '' && !isKeyOf(RULE_SOURCES, rule));
}
