/** A lecture: its editor for the author, and its list of parts for whoever opens its link. */
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { pageAddress } from '#page/address.ts';
import { hrefOf, navigate, useRoute } from '#page/route.ts';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { newWorkId, useWorkStore, workStore } from '#page/work/store.ts';
import { COURSE, PRESETS } from '#scenario';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { copyText, LONG_LINK, LocalAddress } from '#ui/kit/links.ts';
import { present, ScreenPage, UpdateOffer } from '#ui/kit/screens.ts';
import { StoredWork } from '#ui/kit/stored-work.ts';
import { CREATE_WORDS } from '../text/index.ts';
import { analyse, finishedRun } from './analysis.ts';
import { authoredWork } from './authored.ts';
import styles from './create.module.css';
import { ICONS } from './icons.ts';
import {
  EMPTY_LECTURE,
  fitsLimits,
  LECTURE,
  LECTURE_LIMITS,
  LECTURE_PREFIX,
  type Lecture,
  type LectureProblem,
  type Part,
  packLecture,
  sourceOf,
  unpackLecture,
} from './lecture.ts';
import { openPart, partTitle, withLatestDrafts } from './lecture-parts.ts';

export function LectureScreen(): ReactNode {
  const text = useWords(CREATE_WORDS);
  const { lecture: words } = text.create;
  const { id = 'draft', lecture: payload, item } = useRoute().parameters;
  const store = useWorkStore();
  const linked = useMemo(() => (payload === undefined ? undefined : unpackLecture(payload)), [payload]);
  const lecture = payload === undefined ? withLatestDrafts(store.read(LECTURE, LECTURE_PREFIX + id) ?? EMPTY_LECTURE) : linked;
  // After a reload or Back, the route names the part that was open.
  useEffect(() => {
    if (typeof lecture === 'object' && item !== undefined) openPart(text, lecture, Number(item) - 1);
  });
  return (
    <ScreenPage label={words.label}>
      <div className={styles.teach}>
        {typeof lecture === 'string' && <Refusal problem={lecture} />}
        {typeof lecture === 'object' && (payload === undefined ? <Editor id={id} lecture={lecture} /> : <Reader lecture={lecture} />)}
      </div>
    </ScreenPage>
  );
}

function Refusal({ problem }: { readonly problem: LectureProblem }): ReactNode {
  const { refused, overLimit } = useWords(CREATE_WORDS).create.lecture;
  const isLimit = problem === 'parts' || problem === 'title' || problem === 'characters';
  return (
    <p role="alert">
      {isLimit ? overLimit[problem](LECTURE_LIMITS[problem].toLocaleString('en')) : refused[problem]}{' '}
      {problem === 'later-version' && <UpdateOffer />}
    </p>
  );
}

function Reader({ lecture }: { readonly lecture: Lecture }): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const hasAllParts = lecture.parts.every((part) => sourceOf(part) !== undefined);
  const editCopy = (): void => {
    const id = newWorkId();
    workStore.write(LECTURE, LECTURE_PREFIX + id, lecture);
    navigate({ screen: 'lecture', parameters: { id } });
  };
  return (
    <>
      <h2>{lecture.title || words.untitled}</h2>
      <Parts lecture={lecture} broken={[]} />
      {!hasAllParts && <UpdateOffer />}
      <div className={styles.row}>
        <PresentButton lecture={lecture} isReady={hasAllParts} />
        <Button onClick={editCopy}>{words.editCopy}</Button>
      </div>
    </>
  );
}

/** Returns the texts of the author's parts that have an error. */
function useBrokenSources({ parts }: Lecture): readonly string[] {
  const sources = JSON.stringify(parts.flatMap((part) => (part.type === 'own' ? part.source : [])));
  const [broken, setBroken] = useState<readonly string[]>([]);
  useEffect(() => {
    let isWanted = true;
    const check = async (): Promise<void> => {
      const found: string[] = [];
      for (const source of JSON.parse(sources)) {
        const run = isWanted ? finishedRun(await analyse(source)) : undefined;
        if (run === undefined || run.start !== undefined) found.push(source);
      }
      if (isWanted) setBroken(found);
    };
    void check();
    return () => {
      isWanted = false;
    };
  }, [sources]);
  return broken;
}

function Editor({ id, lecture }: { readonly id: string; readonly lecture: Lecture }): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const key = LECTURE_PREFIX + id;
  const [isFull, setFull] = useState(false);
  const broken = useBrokenSources(lecture);
  const change = (changed: Lecture): void => {
    const isRefused = !fitsLimits(changed) && changed.parts.length >= lecture.parts.length;
    setFull(isRefused);
    if (!isRefused) workStore.write(LECTURE, key, changed);
  };
  const isReady = lecture.parts.length > 0 && broken.length === 0 && fitsLimits(lecture);
  return (
    <>
      <div className={styles.row}>
        <label className={`${styles.field} ${styles.grow}`}>
          {words.title}
          <input
            value={lecture.title}
            maxLength={LECTURE_LIMITS.title}
            onChange={({ target }) => change({ ...lecture, title: target.value })}
          />
        </label>
        <PresentButton lecture={lecture} isReady={isReady} />
      </div>
      {lecture.parts.length === 0 && <p className={styles.muted}>{words.empty}</p>}
      <Parts lecture={lecture} broken={broken} onChange={(parts) => change({ ...lecture, parts })} />
      <AddPart onAdd={(part) => change({ ...lecture, parts: [...lecture.parts, part] })} />
      {(isFull || !fitsLimits(lecture)) && <p role="alert">{words.full(LECTURE_LIMITS.parts)}</p>}
      {workStore.unsavedKeys().includes(key) && <p role="alert">{words.notSaved}</p>}
      {isReady && <LectureLink lecture={lecture} />}
      <StoredWork />
    </>
  );
}

function PresentButton({ lecture, isReady }: { readonly lecture: Lecture; readonly isReady: boolean }): ReactNode {
  const text = useWords(CREATE_WORDS);
  const begin = (): void => {
    openPart(text, lecture, 0);
    present();
  };
  return (
    <Button kind="strong" disabled={!isReady || lecture.parts.length === 0} onClick={begin}>
      {text.create.lecture.present}
    </Button>
  );
}

interface PartsProps {
  readonly lecture: Lecture;
  readonly broken: readonly string[];
  /** Absent for a reader. */
  readonly onChange?: (parts: readonly Part[]) => void;
}

function Parts({ lecture, broken, onChange }: PartsProps): ReactNode {
  const text = useWords(CREATE_WORDS);
  const { create: words } = text;
  const { parts } = lecture;
  return (
    <ol className={styles.parts} aria-label={words.lecture.parts}>
      {parts.map((part, at) => {
        const source = sourceOf(part);
        const others = parts.toSpliced(at, 1);
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its place.
          <li key={at} className={styles.offer}>
            <button type="button" disabled={source === undefined} onClick={() => openPart(text, lecture, at)}>
              <strong>
                {at + 1}. {partTitle(text, part)}
              </strong>
              {source === undefined && <small>{words.lecture.unknown}</small>}
              {broken.includes(source ?? '') && <span className={styles.error}>{words.lecture.broken}</span>}
            </button>
            {onChange !== undefined && (
              <>
                <Button
                  kind="icon"
                  label={words.up(at + 1)}
                  disabled={at === 0}
                  onClick={() => onChange(others.toSpliced(at - 1, 0, part))}
                >
                  <Icon path={ICONS.up} size={14} />
                </Button>
                <Button
                  kind="icon"
                  label={words.down(at + 1)}
                  disabled={at === others.length}
                  onClick={() => onChange(others.toSpliced(at + 1, 0, part))}
                >
                  <Icon name="down" size={14} />
                </Button>
                <Button kind="icon" label={words.remove(at + 1)} onClick={() => onChange(others)}>
                  <Icon path={ICONS.remove} size={16} />
                </Button>
              </>
            )}
          </li>
        );
      })}
    </ol>
  );
}

function AddPart({ onAdd }: { readonly onAdd: (part: Part) => void }): ReactNode {
  const text = useWords(CREATE_WORDS);
  const { lecture: words } = text.create;
  const [chosen, setChosen] = useState<string>();
  const offered: readonly Part[] = [
    ...authoredWork(text.language).flatMap(({ kind, id, source = '' }) =>
      kind === 'lesson' ? [{ type: 'own', id, source } as const] : [],
    ),
    ...COURSE.flatMap(({ kind, id }) => (kind === 'challenges' ? [] : [{ type: 'course', id } as const])),
    ...PRESETS.map(({ id }) => ({ type: 'preset', id }) as const),
  ];
  const nameOf = ({ type, id }: Part): string => `${type}/${id}`;
  const part = offered.find((each) => nameOf(each) === chosen) ?? (offered[0] as Part);
  return (
    <div className={styles.row}>
      <label className={`${styles.field} ${styles.grow}`}>
        {words.pick}
        <select value={nameOf(part)} onChange={({ target }) => setChosen(target.value)}>
          {[...new Set(offered.map(({ type }) => type))].map((type) => (
            <optgroup key={type} label={words.kinds[type]}>
              {offered
                .filter((each) => each.type === type)
                .map((each) => (
                  <option key={each.id} value={nameOf(each)}>
                    {partTitle(text, each)}
                  </option>
                ))}
            </optgroup>
          ))}
        </select>
      </label>
      <Button onClick={() => onAdd(part)}>{words.add}</Button>
    </div>
  );
}

function LectureLink({ lecture }: { readonly lecture: Lecture }): ReactNode {
  const { lecture: words } = useWords(CREATE_WORDS).create;
  const content = JSON.stringify(lecture);
  const [made, setMade] = useState<{ readonly content: string; readonly link: string; readonly isCopied?: boolean }>();
  useEffect(() => {
    let isWanted = true;
    void packLecture(JSON.parse(content)).then(
      (payload) => isWanted && setMade({ content, link: pageAddress() + hrefOf({ screen: 'lecture', parameters: { lecture: payload } }) }),
    );
    return () => {
      isWanted = false;
    };
  }, [content]);
  const current = made?.content === content ? made : undefined;
  const link = linkForStudents(current?.link ?? '', studentAddress.use());
  return (
    <>
      <div className={styles.row}>
        <label className={`${styles.field} ${styles.grow}`}>
          {words.link}
          <input readOnly value={link} onFocus={({ target }) => target.select()} />
        </label>
        <Button
          disabled={current === undefined}
          onClick={() => void copyText(link).then((isCopied) => current && setMade({ ...current, isCopied }))}
        >
          {words.copy}
        </Button>
      </div>
      <p role="status" className={styles.muted}>
        {current?.isCopied !== undefined && (current.isCopied ? words.copied : words.byHand)} {words.linkAbout}{' '}
        {link.length > LONG_LINK && words.longLink}
      </p>
      <LocalAddress />
    </>
  );
}
