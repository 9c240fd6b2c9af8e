/** The pencil that opens the editor of the caption. */
import type { ReactNode } from 'react';
import { isEmbedded } from '#page/address.ts';
import { BOOKMARKS_KEPT } from '#scenario';
import { goToHeadline } from '../../../actions/time/step.ts';
import { Icon } from '../../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../../session-context.tsx';
import { allowsCaptions, editedCaption } from '../../../state/captions/captions.ts';
import { useStageScene } from '../../../state/stage-scene.ts';
import { useHasReplacedCommands } from '../replaced-notice.tsx';
import styles from './edit-button.module.css';

/** With `hasLabel`, the button shows its name, and stands among other links. */
export function EditCaptionButton({ hasLabel = false }: { readonly hasLabel?: boolean }): ReactNode {
  const session = useSession();
  const label = useText().share.caption.edit;
  const { isQuiet } = useStageScene();
  const isOffered = useSessionState(({ playing, access }) => !playing && access === 'write' && allowsCaptions(session));
  // The notice takes the line on which the pencil stands.
  const hasNotice = useHasReplacedCommands();
  if (!isOffered || isQuiet || hasNotice || isEmbedded()) return null;
  const edit = (): void => {
    goToHeadline(session);
    const { cursor, bookmarks } = session.store.getState();
    const hasRoom = bookmarks.length < BOOKMARKS_KEPT || bookmarks.some(({ frame }) => frame === cursor);
    if (hasRoom) editedCaption.set(session, { step: cursor });
    else session.store.setState({ notice: { code: 'limit-bookmarks', detail: `${BOOKMARKS_KEPT}` } });
  };
  return (
    <button
      type="button"
      className={styles.edit}
      data-low=""
      data-paper="no"
      data-labelled={hasLabel}
      aria-label={label}
      title={label}
      onClick={edit}
    >
      <Icon name="pencil" size={14} />
      {hasLabel && label}
    </button>
  );
}
