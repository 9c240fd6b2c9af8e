/** Warns that a link may be too long for a message. It renders plain text, for the status line beside the link. */
import type { ReactNode } from 'react';
import { useText } from '../../session-context.tsx';
import { LONG_LINK } from './moment.ts';

export function LongLinkWarning({ link = '' }: { readonly link: string | undefined }): ReactNode {
  const { share } = useText();
  return link.length > LONG_LINK && ` ${share.long}`;
}
