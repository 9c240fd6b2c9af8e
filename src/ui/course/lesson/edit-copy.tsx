/** Opens a copy of the lesson as a draft in Create. */

import { isEmbedded } from '#page/address.ts';
import { navigate } from '#page/route.ts';
import { COURSE_KINDS, editableCopy } from '#scenario';
import { COURSE_WORDS } from '#view/text';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useWords } from '../../feature-text.ts';
import type { OpenLesson } from '../../state/open-lesson.ts';
import { builtInSource } from './course-content.ts';
import styles from './lesson.module.css';

/** `inHead`: the small form for the lesson's header. There is no button in an embed, in practice, or where a host has opened the lesson. */
export function EditCopy({ of, inHead = false }: { readonly of: OpenLesson; readonly inHead?: boolean }) {
  const { course: words, language } = useWords(COURSE_WORDS);
  const isOffered = of.host === undefined && COURSE_KINDS.some((kind) => kind === of.kind) && !isEmbedded();
  if (!isOffered) return null;
  return (
    <Button
      kind={inHead ? 'plain' : 'quiet'}
      label={words.editCopy}
      data-low=""
      onClick={() => navigate({ screen: 'create', data: of.source ?? editableCopy(builtInSource(of.id) ?? '', language) })}
    >
      <Icon name="pencil" size={16} />
      <span className={inHead ? styles.wideOnly : undefined}>{words.editCopy}</span>
    </Button>
  );
}
