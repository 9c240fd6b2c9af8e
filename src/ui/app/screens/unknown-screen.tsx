/** Explains a link to a screen that this version does not have. The link stays in the address, so it opens after an update. */
import type { ReactNode } from 'react';
import { useRoute } from '#page/route.ts';
import { UpdateOffer } from '../../controls/notices/update-offer.tsx';
import { ScreenPage } from '../../controls/screens/screen-page.tsx';
import { useText } from '../../session-context.tsx';

export function UnknownScreen(): ReactNode {
  const message = useText().screen.top.unknownScreen(useRoute().screen.slice(0, 40));
  return (
    <ScreenPage label={message}>
      <p role="alert">
        {message} <UpdateOffer />
      </p>
    </ScreenPage>
  );
}
