/** One curl line with its response. It shows the run's latest request, unless the user is writing another. */
import { type ReactNode, type SyntheticEvent, useState } from 'react';
import type { Frame } from '#sim';
import { Button, TextButton } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useIsWatched } from '#ui/kit/ring.ts';
import { giveCommand } from '#ui/kit/run.ts';
import { useFrame, useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { handleLine, responseLine } from '../core/api.ts';
import { curlLine } from '../core/curl.ts';
import { RAFTEXAMPLE_WORDS } from '../text/index.ts';
import styles from './curl.module.css';

const FAITHFUL_PRESET = 'raftexample-curl';
const EXAMPLE = { node: 1, method: 'PUT', path: 'my-key', value: 'hello' } as const;

/** A line that has not changed the run. */
interface Draft {
  readonly line: string;
  readonly error?: string;
}

export function Bar(): ReactNode {
  return useIsWatched() ? <LatestRequest /> : <CommandLine />;
}

/** A picture takes no input, so it shows the request and its response as plain text. */
function LatestRequest(): ReactNode {
  const { http } = useFrame();
  const { curl: words } = useWords(RAFTEXAMPLE_WORDS);
  return (
    <div className={styles.latest}>
      <code>{http && `$ ${curlLine(http)}`}</code>
      <samp>{http && responseText(http, words)}</samp>
    </div>
  );
}

function responseText(http: NonNullable<Frame['http']>, words: (typeof RAFTEXAMPLE_WORDS)['en']['curl']): string {
  return responseLine(http) ?? (http.endedIn === undefined ? words.blocked : words.aborted);
}

function CommandLine(): ReactNode {
  const session = useSession();
  const frame = useFrame();
  const { faithful } = useSetup();
  const { curl: words } = useWords(RAFTEXAMPLE_WORDS);
  const isWritable = useSessionState(({ access }) => access === 'write');
  const [draft, setDraft] = useState<Draft>();
  const { http } = frame;
  const [shown, setShown] = useState(http);
  // A refused line is replaced by the request of another step or run.
  if (shown !== http) {
    setShown(http);
    if (draft?.error !== undefined) setDraft(undefined);
  }
  const line = draft?.line ?? curlLine(http ?? EXAMPLE);
  const response = draft === undefined ? http && responseText(http, words) : draft.error;

  const send = async (event: SyntheticEvent): Promise<void> => {
    event.preventDefault();
    const handling = handleLine(line, frame);
    if ('problem' in handling) return setDraft({ line, error: words.problems[handling.problem](handling.detail) });
    if ('response' in handling) return setDraft({ line, error: handling.needsId ? words.needsId(handling.response) : handling.response });
    if (!(await giveCommand(session, ...handling.commands))) return;
    setDraft((current) => (current?.line === line ? undefined : current));
  };

  return (
    <form className={styles.bar} onSubmit={send}>
      <textarea
        rows={1}
        enterKeyHint="send"
        aria-label={words.label}
        value={line}
        readOnly={!isWritable}
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        onChange={({ target }) => setDraft({ line: target.value.replaceAll('\n', ' ') })}
        onKeyDown={(event) => isWritable && event.key === 'Enter' && !event.nativeEvent.isComposing && send(event)}
        onBlur={() => line.trim() === '' && setDraft(undefined)}
      />
      <Button type="submit" disabled={!isWritable}>
        {words.send}
      </Button>
      <output data-tone={draft?.error ? 'error' : response ? 'response' : 'hint'}>{response ?? words.hint}</output>
      {!faithful && (
        <p data-needs-page="">
          {words.differs} <TextButton onClick={() => void session.openPreset(FAITHFUL_PRESET)}>{words.openFaithful}</TextButton>
        </p>
      )}
    </form>
  );
}
