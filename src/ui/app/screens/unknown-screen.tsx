/** Explains a link to a screen that this version does not have. The link stays in the address, so it opens after an update. */
import type { ReactNode } from 'react';
import { useRoute } from '#page/route.ts';
import { UpdateOffer } from '../../controls/notices/update-offer.tsx';
import { Page } from '../../controls/screens/page.tsx';
import { Alert } from '../../controls/screens/section.tsx';
import { useText } from '../../session-context.tsx';
import { UNKNOWN_SCREEN } from './screen-list.ts';

export function UnknownScreen(): ReactNode {
  const { screen, language } = useText();
  const message = screen.top.unknownScreen(useRoute().screen.slice(0, 40));
  return (
    <Page title={UNKNOWN_SCREEN.title[language]}>
      <Alert>
        {message} <UpdateOffer />
      </Alert>
    </Page>
  );
}
