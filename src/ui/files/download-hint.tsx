/** A sandboxed frame can block downloads, and the page cannot tell. In a frame the page therefore claims no success and offers its own tab. */

import { currentUrl } from '#page/address.ts';
import type { ExportText } from '#view/text';
import { EXPORT_WORDS } from '#view/text';
import { useWords } from '../feature-text.ts';
import { useDownloadRefused } from '../pictures/save.ts';
import styles from './files.module.css';

function isFramed(): boolean {
  return window.parent !== window;
}

/** The status message after a download was started. */
export function savedText({ saved, requested, refused }: ExportText['file'], name: string): string {
  if (useDownloadRefused.getState()) return refused;
  return isFramed() ? requested(name) : saved(name);
}

/** The address follows the run, so it is read again when the link is used. */
function ownTabAddress(): string {
  const address = currentUrl();
  address.searchParams.delete('embed');
  return address.href;
}

export function DownloadHint() {
  const { file } = useWords(EXPORT_WORDS).exports;
  const isRefused = useDownloadRefused();
  if (!isFramed()) return isRefused ? <p className={styles.hint}>{file.refused}</p> : null;
  return (
    <p className={styles.hint}>
      {file.framed}{' '}
      <a
        href={ownTabAddress()}
        target="_blank"
        rel="noopener"
        onFocus={({ currentTarget }) => currentTarget.setAttribute('href', ownTabAddress())}
      >
        {file.ownTab}
      </a>
    </p>
  );
}
