/** Settles the options that the text in an editor omits: it asks about a stored text, and writes them out once the author has changed it. */
import { type FocusEvent, type ReactNode, useMemo, useRef } from 'react';
import { type Defaults, defaultsOf, omissionsOf, readScenarioFile, type ScenarioFile, withOmittedOptions } from '#scenario';
import { useWords } from '../../feature-text.ts';
import { Button } from '../button.tsx';
import styles from './omitted-options.module.css';
import { EDITOR_WORDS } from './text/index.ts';

interface EditedText {
  /** The text with which the editor opened. It is never rewritten unasked. */
  readonly opened: string;
  /** The file as which `opened` has played, which can have other defaults than those that it is read with. */
  readonly played?: ScenarioFile | undefined;
  readonly source: string;
  readonly onChange: (source: string) => void;
}

interface OmittedOptions {
  /** Is null unless the author has something to decide. */
  readonly question: ReactNode;
  /** Belongs on each field that changes the text. Lines that appeared while the author types would get in the way. */
  readonly onBlur: (event: FocusEvent) => void;
}

function fileOf(source: string): ScenarioFile | undefined {
  const read = readScenarioFile(source);
  return read.ok ? read.file : undefined;
}

function omittedIn(file: ScenarioFile | undefined): readonly string[] {
  return file === undefined ? [] : [...new Set(omissionsOf(file).flatMap(({ options }) => options))];
}

export function useOmittedOptions({ opened, played, source, onChange }: EditedText): OmittedOptions {
  const { omitted: words } = useWords(EDITOR_WORDS);
  const box = useRef<HTMLFieldSetElement>(null);
  const first = useMemo(() => played ?? fileOf(opened), [played, opened]);
  const file = useMemo(() => (source === opened ? first : fileOf(source)), [source, opened, first]);
  const omitted = omittedIn(file);
  // Only an omission that the text already had can stem from an earlier release.
  const isInherited = first === undefined || omittedIn(first).length > 0;
  const reference = first ?? file;
  const current = reference === undefined ? 'earlier' : defaultsOf(reference);
  const write = (defaults: Defaults): void => onChange(withOmittedOptions(source, defaults));
  const onBlur = ({ relatedTarget }: FocusEvent): void => {
    if (source === opened || omitted.length === 0 || box.current?.contains(relatedTarget)) return;
    // The step numbers of an exported run fit only the defaults with which it was made.
    const forNewText = file?.isExported ? 'earlier' : 'real';
    write(isInherited ? current : forNewText);
  };
  if (!isInherited || omitted.length === 0) return { question: null, onBlur };
  const question = (
    <fieldset ref={box} className={styles.question} aria-label={words.label} data-density="dense">
      <p>{words.question(omitted, current === 'real')}</p>
      {(['real', 'earlier'] as const).map((defaults) => (
        // Safari does not focus a button, so the editor would lose the focus and settle the question before the click.
        <Button key={defaults} onMouseDown={(event) => event.preventDefault()} onClick={() => write(defaults)}>
          {words[defaults]}
        </Button>
      ))}
    </fieldset>
  );
  return { question, onBlur };
}
