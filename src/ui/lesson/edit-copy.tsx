/** Opens a copy of the lesson as a draft in Create. */
import { Button } from '../controls/button.tsx';
import { Icon } from '../controls/icon.tsx';
import { laterCode } from '../later.ts';
import type { OpenLesson } from '../open-lesson.ts';
import { pageOf } from '../page.ts';
import { useText } from '../session-context.tsx';
import styles from './lesson.module.css';

const useDraftCode = laterCode(() => import('../create/open-draft.ts'));

/** `inHead`: the small form for the lesson's header. There is no button in an embed, in practice, or where a host has opened the lesson. */
export function EditCopy({ of, inHead = false }: { readonly of: OpenLesson; readonly inHead?: boolean }) {
  const { course: words, language } = useText();
  const isOffered = of.host === undefined && of.kind !== 'practice' && pageOf(location.search) === 'lab';
  const code = useDraftCode(isOffered);
  if (!isOffered) return null;
  return (
    <Button
      kind={inHead ? 'plain' : 'quiet'}
      label={words.editCopy}
      data-low=""
      disabled={code === undefined}
      onClick={() => code?.editCopy(of, language)}
    >
      <Icon name="pencil" size={16} />
      <span className={inHead ? styles.wideOnly : undefined}>{words.editCopy}</span>
    </Button>
  );
}
