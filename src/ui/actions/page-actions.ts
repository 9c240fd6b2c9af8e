/** The actions that change what the page shows. */
import type { ActionContext, Shortcut } from './action.ts';

export const PAGE_ACTIONS = {
  why: { label: ({ actions }) => actions.why, key: 'w', run: ({ session, page }) => page.askWhy(session) },
  whyNot: { label: ({ actions }) => actions.whyNot, key: 'Shift w', run: ({ session, page }) => page.askWhyNot(session) },
  views: { label: ({ actions }) => actions.views, key: 'v', run: ({ session, page }) => page.switchToNextView(session) },
  heartbeats: { label: ({ actions }) => actions.heartbeats, key: 'h', run: ({ session, page }) => page.toggleHeartbeats(session) },
  fit: { label: ({ actions }) => actions.fit, key: '0', run: ({ session, page }) => page.fit(session) },
  scenarios: { label: ({ actions }) => actions.scenarios, key: 'a', run: ({ page }) => page.openDialog('scenarios') },
  // F5 is the start button of a presenter remote.
  present: { label: ({ actions }) => actions.present, key: 'p', otherKeys: ['F5'], run: ({ page }) => page.present() },
  layouts: { label: ({ actions }) => actions.layouts, key: 'Alt KeyL', run: ({ page }) => page.turnLayout(1) },
  layoutsBack: { label: ({ actions }) => actions.layoutsBack, key: 'Alt Shift KeyL', run: ({ page }) => page.turnLayout(-1) },
  left: { label: ({ actions }) => actions.left, key: 'Alt Digit1', run: ({ page }) => page.togglePart('left') },
  right: { label: ({ actions }) => actions.right, key: 'Alt Digit2', run: ({ page }) => page.togglePart('right') },
  pinned: { label: ({ actions }) => actions.pinned, key: 'Alt Digit3', run: ({ page }) => page.togglePart('pinned') },
  below: { label: ({ actions }) => actions.below, key: 'Alt Digit4', run: ({ page }) => page.togglePart('below') },
  palette: { label: ({ actions }) => actions.palette, key: 'Ctrl k', run: ({ page }) => page.openDialog('palette') },
  help: { label: ({ actions, top }) => `${top.help.title}: ${actions.help}`, key: '?', run: ({ page }) => page.openDialog('help') },
  deselect: { label: ({ actions }) => actions.deselect, key: 'Escape', run: deselect },
} satisfies Record<string, Shortcut>;

function deselect({ session, page }: ActionContext): void {
  if (page.nodeInside(session) > 0) return page.leaveInside(session);
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
  session.select(null);
}
