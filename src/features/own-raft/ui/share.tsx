/** Copies a link to the open run, with or without the source that made it, or makes a lesson of it. */

import { useState } from 'react';
import { navigate } from '#page/route.ts';
import { linkForStudents } from '#page/student-address.ts';
import { encodeLink, FRAGMENT_LIMIT, type Scenario, SOURCE_LIMIT, type StageView, withoutSpeakerNote } from '#scenario';
import { Icon } from '#ui/controls/icon.tsx';
import { ManualLink } from '#ui/controls/manual-link.tsx';
import { Menu, MenuItem } from '#ui/controls/menu.tsx';
import { useWords } from '#ui/feature-text.ts';
import { addressOf, copyText, LocalAddress, LongLinkWarning } from '#ui/kit/links.ts';
import { useSession, useSetup } from '#ui/session-context.tsx';
import { nameOfChange, withoutName } from '../core/paper/diff.ts';
import { OWN_WORDS } from '../text/index.ts';
import styles from './panel.module.css';
import { sourceOfRun, useSelectedSource } from './workbench.ts';

function withSource(scenario: Scenario, source: string | undefined): Scenario {
  const { recording, verdict } = scenario.cluster.code ?? {};
  if (recording === undefined) return scenario;
  const code = { recording, ...(verdict && { verdict }), ...(source !== undefined && { source }) };
  return { ...scenario, name: nameOfChange(source ?? '').trim() || scenario.name, cluster: { ...scenario.cluster, code } };
}

export function Share() {
  const session = useSession();
  const { panel: words, paper } = useWords(OWN_WORDS).own;
  const setup = useSetup();
  const [ofRun, selected] = [sourceOfRun(setup), useSelectedSource()];
  // A change may have got its name after its run.
  const source = ofRun !== undefined && withoutName(ofRun) === withoutName(selected) ? selected : ofRun;
  const [result, setResult] = useState<{ readonly of: object; readonly text: string; readonly link?: string; readonly isCopied?: true }>();
  /** Returns undefined if the run or the code is too long for a link. */
  const fragmentWith = async (included: string | undefined, view?: StageView): Promise<string | undefined> => {
    const scenario = withSource(session.portableScenario(), included);
    const { cursor: step, bookmarks, title } = session.store.getState();
    const fragment = await encodeLink({ scenario, step, bookmarks: bookmarks.map(withoutSpeakerNote), view, title }, () => undefined);
    return fragment.length > FRAGMENT_LIMIT || (included?.length ?? 0) > SOURCE_LIMIT ? undefined : fragment;
  };
  const copy = async (included: string | undefined) => {
    const fragment = await fragmentWith(included);
    if (fragment === undefined) return setResult({ of: setup, text: words.tooLong });
    const link = linkForStudents(addressOf(fragment, {}));
    if (await copyText(link))
      setResult({ of: setup, text: included === undefined ? words.copied : words.copiedWithCode, link, isCopied: true });
    else setResult({ of: setup, text: words.copyByHand, link });
  };
  const makeLesson = async () => {
    const link = await fragmentWith(source, session.store.getState().view ?? undefined);
    if (link === undefined) setResult({ of: setup, text: paper.tooLongForLesson });
    else navigate({ screen: 'create', data: { link } });
  };
  const shown = result?.of === setup ? result : undefined;
  return (
    <>
      <Menu label={words.more} title={words.more} face={<Icon name="more" />} tone="bare" align="end">
        {setup.code && <MenuItem title={words.copyLink} onClick={() => void copy(undefined)} />}
        {source !== undefined && <MenuItem title={words.copyWithCode} onClick={() => void copy(source)} />}
        {setup.code && setup.algorithm === 'paper' && <MenuItem title={paper.makeLesson} onClick={() => void makeLesson()} />}
        <ManualLink page="own-raft">{words.manual}</ManualLink>
      </Menu>
      <p role="status" className={styles.status}>
        {shown?.text}
        <LongLinkWarning link={shown?.link} />
      </p>
      {shown?.link && !shown.isCopied && (
        <input readOnly aria-label={words.copyLink} value={shown.link} onFocus={({ target }) => target.select()} />
      )}
      {shown !== undefined && <LocalAddress />}
    </>
  );
}
