/** A link within Flotilla. */
import type { HTMLAttributes, MouseEvent, ReactNode } from 'react';
import { type Destination, hrefOf, navigate } from '#page/route.ts';

export interface LinkTarget {
  readonly to?: Destination | undefined;
  /** The address of something that is not a screen, such as a lesson. */
  readonly href?: string | undefined;
  /** Replaces following the link, except when it opens in a new tab or window. Without an address, the link is a button. */
  readonly onOpen?: (() => void) | undefined;
}

export function PageLink({ to, href = to && hrefOf(to), onOpen, ...rest }: LinkTarget & HTMLAttributes<HTMLElement>): ReactNode {
  if (href === undefined && onOpen !== undefined) return <button type="button" data-low="" onClick={onOpen} {...rest} />;
  const open = onOpen ?? (to && (() => navigate(to)));
  const follow = (event: MouseEvent): void => {
    if (open === undefined || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open();
  };
  return <a href={href} onClick={follow} {...rest} />;
}
