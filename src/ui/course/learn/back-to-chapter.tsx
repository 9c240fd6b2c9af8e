/** The way from a picture's run back to that picture. The run's address names it, so the way survives a reload. */

import type { ReactNode } from 'react';
import { navigate } from '#page/route.ts';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useWords } from '../../feature-text.ts';
import styles from './back-to-chapter.module.css';

export function BackToChapter({ chapter, picture }: { readonly chapter: string; readonly picture: string }): ReactNode {
  const { course: words } = useWords(COURSE_WORDS);
  return (
    <Button
      kind="strong"
      className={styles.back}
      label={words.backToChapter}
      data-paper="no"
      onClick={() => navigate({ screen: 'learn', parameters: { chapter, picture } })}
    >
      <Icon name="left" size={16} />
      <span className={styles.long}>{words.backToChapter}</span>
      <span className={styles.short}>{words.chapter}</span>
    </Button>
  );
}
