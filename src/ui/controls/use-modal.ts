/** Shows a `<dialog>` as a modal while it is mounted. */
import { type ReactEventHandler, type RefObject, useLayoutEffect, useRef } from 'react';

interface ModalProps {
  readonly ref: RefObject<HTMLDialogElement | null>;
  readonly onCancel: ReactEventHandler;
  readonly onClick: ReactEventHandler;
  readonly onClose: () => void;
}

/** Returns the element's props. Esc and a click on the backdrop call `onClose`, which must unmount the dialog. */
export function useModal(onClose: () => void): ModalProps {
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    // Closing returns the focus to where it was.
    return () => dialog?.close();
  }, []);
  // Clicks on the content bubble up to the dialog, and so does the `cancel` of a file input.
  const closeOnOwnEvent: ReactEventHandler = ({ target }) => target === ref.current && onClose();
  // After Esc, `close` comes a frame later than `cancel`. Until then the hidden dialog would keep the focus and take the next key.
  return { ref, onCancel: closeOnOwnEvent, onClick: closeOnOwnEvent, onClose };
}
