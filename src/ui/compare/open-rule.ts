/** Opens a rule over whatever is open, and closes it. */
import { followFragment } from '#page/address.ts';
import { currentRoute, LAB, uncoverScreen } from '#page/route.ts';
import { type CatalogueRule, isRuleName, ruleAddress, ruleName, ruleOfAddress, type Scenario } from '#scenario';
import type { Session } from '#session';
import type { Catalogue } from '#view/text';
import { storyOf } from '../state/comparison/comparison.ts';
import { canCoverPage, coveringSession, coverPage } from '../state/cover.ts';
import { sessionState } from '../state/run-state.ts';
import { noteClosedWork } from './closed-work.ts';
import { comparisonFor } from './controller.ts';

/** The messages of an embed's host address one session, so a rule takes the place of its run. This is the run that it has replaced. */
const replacedInEmbed = sessionState<{ readonly run?: { readonly scenario: Scenario; readonly link: string } | undefined }>({});

/** Shows a notice if the code cannot be fetched. */
export async function openRule(session: Session, text: Catalogue, rule: CatalogueRule, at: 'situation' | 'harm' = 'harm'): Promise<void> {
  session.pause();
  await session.idle();
  if (!canCoverPage()) return openInEmbed(session, rule);
  const isOpen = await coverPage(ruleAddress(rule), async (opened) => {
    const comparison = await comparisonFor(opened, text).catch(() => undefined);
    if (at === 'situation') await comparison?.showStart();
    await opened.idle();
    return comparison?.store.getState().runs?.rule === rule;
  });
  if (isOpen) await noteClosedWork(session);
  else session.store.setState({ notice: { code: 'not-fetched', detail: '' } });
}

/** A link to a changed rule is followed like any link to a run. An unknown id gets the notice of a link that cannot be read. */
export async function openLinkedRule(session: Session, text: Catalogue, fragment: string): Promise<void> {
  const rule = ruleOfAddress(fragment);
  if (rule !== undefined) await openRule(session, text, rule, 'situation');
  else if (fragment.includes('?')) followFragment(fragment);
  else await session.openLink(fragment);
}

async function openInEmbed(session: Session, rule: CatalogueRule): Promise<void> {
  if (storyOf(session) === undefined) replacedInEmbed.set(session, { run: { scenario: session.scenario(), link: await session.share() } });
  await session.openAsChange(ruleName(rule), undefined, rule.pair.versus);
}

/** Returns the run that closing the rule shows; undefined if there is none, as on a text slide or in a chapter. */
export function runUnderRule(session: Session): Scenario | undefined {
  if (!canCoverPage()) return isRuleName(session.scenario().name) ? replacedInEmbed.get(session).run?.scenario : undefined;
  const below = currentRoute().covered;
  const showsRun = below !== undefined && [LAB.screen, 'present', 'lesson', 'create'].includes(below.parameters.from ?? below.screen);
  return showsRun ? session.forNewRun().scenario() : undefined;
}

/** Resolves to the session that is shown afterwards. */
export async function closeRule(session: Session): Promise<Session> {
  const { run } = replacedInEmbed.get(session);
  replacedInEmbed.set(session, { run: undefined });
  if (run !== undefined) await session.openLink(run.link);
  uncoverScreen();
  return coveringSession(currentRoute()) ?? session.forNewRun();
}
