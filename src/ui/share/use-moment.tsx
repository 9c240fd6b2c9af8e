/** The link of this moment, copied as soon as it is known and whenever the way in which it opens is chosen anew. */
import { type ReactNode, useEffect, useState } from 'react';
import { PRESETS } from '#scenario';
import { type Language, languageFor } from '#view/text';
import { useLanguageChoice } from '../language.ts';
import { useLayout } from '../layout/layout.ts';
import { useSession, useSessionState, useText } from '../session-context.tsx';
import { lastTab, tabTitle } from '../tabs.ts';
import { copyText } from './copy.ts';
import { momentAddress, previewPage } from './moment.ts';
import styles from './share.module.css';

export type Said = 'copied' | 'by-hand';

import { useMessageNaming } from '../message-naming.ts';

interface Moment {
  readonly link: string;
  readonly said: Said | null;
  readonly say: (said: Said) => void;
  /** What goes with the run, to tick. */
  readonly options: ReactNode;
}

const NOTHING = { layout: false, tab: false, lang: false, names: false, notes: true, preview: false };
type Part = keyof typeof NOTHING;

export function useMoment(): Moment {
  const session = useSession();
  const layout = useLayout((state) => state.name);
  const lang = useLanguage();
  const names = useMessageNaming();
  const tab = lastTab();
  const [chosen, setChosen] = useState(NOTHING);
  const [link, setLink] = useState('');
  const [said, say] = useState<Said | null>(null);
  useEffect(() => {
    let wanted = true;
    const offer = async () => {
      const view = {
        ...(chosen.layout && { layout }),
        ...(chosen.tab && { tab }),
        ...(chosen.lang && { lang }),
        ...(chosen.names && { names }),
      };
      const preview = chosen.preview ? previewPage(session.scenario().name, lang) : '';
      const pending = momentAddress(session, view, chosen.notes, preview);
      const copying = copyText(pending);
      const address = await pending;
      if (wanted) setLink(address);
      const isCopied = await copying;
      if (wanted) say(isCopied ? 'copied' : 'by-hand');
    };
    void offer();
    return () => {
      wanted = false;
    };
  }, [session, chosen, layout, tab, lang, names]);
  const choose = (part: Part) => setChosen((now) => ({ ...now, [part]: !now[part] }));
  return { link, said, say, options: <Options chosen={chosen} onChoose={choose} /> };
}

function Options({ chosen, onChoose }: { readonly chosen: Readonly<Record<Part, boolean>>; readonly onChoose: (part: Part) => void }) {
  const text = useText();
  const { layout: words, share } = text;
  const layout = useLayout((state) => state.name);
  const lang = useLanguage();
  const naming = useMessageNaming();
  const hasNotes = useSessionState((state) => state.bookmarks.some(({ note }) => note !== undefined));
  const isPreset = useSessionState(({ name }) => PRESETS.some(({ id }) => id === name));
  const labels: readonly (readonly [Part, string])[] = [
    ['layout', words.view.inLink(words.view.names[layout])],
    ['tab', share.panel(tabTitle(text, lastTab()))],
    ['lang', share.language(words.language.names[lang])],
    ['names', words.messageNames.command(words.messageNames.names[naming])],
    ...(hasNotes ? ([['notes', share.notes]] as const) : []),
    ...(isPreset ? ([['preview', share.preview]] as const) : []),
  ];
  return labels.map(([part, label]) => <Option key={part} label={label} on={chosen[part]} onChange={() => onChoose(part)} />);
}

/** In which these words are. */
function useLanguage(): Language {
  const choice = useLanguageChoice();
  return choice === 'system' ? languageFor(navigator.languages) : choice;
}

function Option({ label, on, onChange }: { readonly label: string; readonly on: boolean; readonly onChange: () => void }) {
  return (
    <label className={styles.option}>
      <input type="checkbox" checked={on} onChange={onChange} />
      {label}
    </label>
  );
}
