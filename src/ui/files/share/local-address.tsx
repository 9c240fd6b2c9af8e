/** Warns that links work only on this computer, and takes the address that they should have instead. */
import type { ReactNode } from 'react';
import { currentUrl } from '#page/address.ts';
import { isLocalAddress, publishedFolder, studentAddress } from '#page/student-address.ts';
import { ManualLink } from '../../controls/manual-link.tsx';
import { useText } from '../../session-context.tsx';
import styles from './local-address.module.css';

export function LocalAddress(): ReactNode {
  const { local: words } = useText().share;
  const typed = studentAddress.use();
  if (!isLocalAddress(currentUrl())) return null;
  const folder = publishedFolder(typed);
  const isInvalid = folder === undefined && typed.trim() !== '';
  return (
    <details className={styles.note}>
      <summary>{folder === undefined ? words.warning : words.using(folder.href)}</summary>
      <label>
        {words.address}
        <input type="url" value={typed} aria-invalid={isInvalid} onChange={({ target }) => studentAddress.set(target.value || undefined)} />
      </label>
      <p>
        {isInvalid ? words.invalid : words.hint} <ManualLink page="guide-publish">{words.publish}</ManualLink>
      </p>
    </details>
  );
}
