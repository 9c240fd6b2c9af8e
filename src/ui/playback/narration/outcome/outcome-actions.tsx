/** The actions of an outcome, apart from its remedy. */

import { type ComponentProps, type ReactNode, useState } from 'react';
import { type Destination, navigate } from '#page/route.ts';
import type { Frame } from '#sim';
import type { OutcomeText } from '#view/step';
import { partOf } from '../../../controls/loading/lazy.ts';
import { chooseView, useView } from '../../../current-view.ts';
import { useFrame, useSession, useText } from '../../../session-context.tsx';
import { useAllowsComparison } from '../../../state/open-lesson.ts';
import { openDialog } from '../../../state/page-dialogs.ts';
import { usePresenting } from '../../../state/presenting.ts';
import styles from './outcome.module.css';
import type { SlideText } from './slide-source.ts';

const KEEPER = partOf(() => import('./keep-as-slide.ts'));

export function OutcomeActions({ outcome }: { readonly outcome: OutcomeText }): ReactNode {
  const session = useSession();
  const { compare, spaceTime } = useText();
  return (
    <>
      {useView().name !== 'space-time' && (
        <OutcomeLink onClick={() => chooseView(session, { name: 'space-time' })}>{spaceTime.show}</OutcomeLink>
      )}
      {useAllowsComparison() && (
        <OutcomeLink aria-haspopup="dialog" title={compare.hint} onClick={() => openDialog('compare')}>
          {compare.title}
        </OutcomeLink>
      )}
      <KeepButton outcome={outcome} />
    </>
  );
}

/** An embed hides it. */
export function OutcomeLink(props: ComponentProps<'button'>): ReactNode {
  return <button type="button" className={styles.link} data-low="" data-needs-page={usePresenting() ? undefined : ''} {...props} />;
}

/** Once the slide is stored, the button says so and opens it. */
export function KeepButton({ outcome }: { readonly outcome: SlideText }): ReactNode {
  const session = useSession();
  const { keep: words } = useText().summary;
  const frame = useFrame();
  const [kept, setKept] = useState<{ readonly frame: Frame; readonly place: Destination | undefined }>();
  const place = kept?.frame === frame ? kept.place : undefined;
  const keep = async (): Promise<void> => {
    session.pause();
    const shown = session.frame(session.store.getState().cursor);
    try {
      const { keepAsSlide } = await KEEPER.fetchOrFail();
      setKept({ frame: shown, place: await keepAsSlide(session, outcome) });
    } catch {
      session.store.setState({ notice: { code: 'not-fetched', detail: '' } });
    }
  };
  return (
    <OutcomeLink
      data-optional=""
      aria-live="polite"
      title={place === undefined ? words.hint : words.doneHint}
      onClick={() => (place === undefined ? void keep() : navigate(place))}
    >
      {place === undefined ? words.button : words.done}
    </OutcomeLink>
  );
}
