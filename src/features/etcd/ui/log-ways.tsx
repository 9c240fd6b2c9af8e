/** How an opened log is kept and handed on: a link while it is small, else one file without the zeros. */

import { useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { linkForStudents } from '#page/student-address.ts';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/kit/files.ts';
import { copyText, LocalAddress, LongLinkWarning } from '#ui/kit/links.ts';
import { joined, type RealLog } from '../core/index.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { linkOf } from './log-link.ts';
import styles from './real-run.module.css';

export function LogWays({ log, index, hasDatabase }: { readonly log: RealLog; readonly index: number; readonly hasDatabase: boolean }) {
  const { realLog: words, storeFiles } = useWords(ETCD_WORDS);
  const [said, setSaid] = useState('');
  const [copiedLink, setCopiedLink] = useState<string>();
  const copy = async () => {
    const fragment = await linkOf(log, index);
    const link = fragment && linkForStudents(new URL(fragment, new URL('.', currentUrl())).href);
    const isCopied = link !== undefined && (await copyText(link));
    setCopiedLink(isCopied ? link : undefined);
    const copied = hasDatabase ? storeFiles.linkWithoutDatabase : words.copied;
    setSaid(link === undefined ? words.tooLong : isCopied ? copied : words.notCopied);
  };
  const keep = async () => {
    const { name, bytes } = await joined(log);
    save(name, new Blob([bytes]));
  };
  return (
    <div className={styles.ways}>
      <span role="status">
        {said}
        <LongLinkWarning link={copiedLink} />
      </span>
      <Button onClick={() => void copy()}>{words.copyLink}</Button>
      <Button onClick={() => void keep()}>{words.save}</Button>
      {said !== '' && <LocalAddress />}
    </div>
  );
}
