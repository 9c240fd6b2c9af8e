/** Makes each link to a rule, as on a slide or in a chapter, open the rule's story over the screen. */
import { useEffect } from 'react';
import { currentUrl } from '#page/address.ts';
import { isRuleName } from '#scenario';
import { useSession, useText } from '../session-context.tsx';

export function useRuleLinks(): void {
  const session = useSession();
  const text = useText();
  useEffect(() => {
    const follow = (event: MouseEvent): void => {
      const fragment = linkedRuleFragment(event);
      if (fragment === undefined) return;
      event.preventDefault();
      import('./compared-screen.ts')
        .then(({ openLinkedRule }) => openLinkedRule(session, text, fragment))
        .catch(() => session.store.setState({ notice: { code: 'not-fetched', detail: '' } }));
    };
    document.addEventListener('click', follow);
    return () => document.removeEventListener('click', follow);
  }, [session, text]);
}

function linkedRuleFragment({ target, ctrlKey, metaKey, shiftKey, altKey, defaultPrevented }: MouseEvent): string | undefined {
  const link = target instanceof Element ? target.closest('a') : null;
  if (link === null || link.target !== '' || ctrlKey || metaKey || shiftKey || altKey || defaultPrevented) return undefined;
  const { origin, pathname } = currentUrl();
  return link.origin === origin && link.pathname === pathname && isRuleName(link.hash.slice(1)) ? link.hash : undefined;
}
