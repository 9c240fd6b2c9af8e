import type { ReactNode } from 'react';
import { Button } from '../../controls/button.tsx';
import { useSession, useText } from '../../session-context.tsx';

export function BackToSlideButton(): ReactNode {
  const session = useSession();
  const { present } = useText();
  return (
    <Button kind="strong" onClick={() => void session.backToSlide()}>
      {present.backToSlide}
    </Button>
  );
}
