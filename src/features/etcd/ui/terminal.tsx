/** The terminal of a member: what was typed and printed up to the moment shown, and a line to type. A command is an act of the scenario. */
import { type ClipboardEvent, type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import { LIMITS, type NodeView } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { useSession, useSessionState } from '#ui/session-context.tsx';
import { completionsOf } from '../core/index.ts';
import { ETCD_WORDS } from '../text/index.ts';
import { type TerminalPart, terminalAt, withoutPrompt } from '../view/index.ts';
import styles from './etcd.module.css';
import { useEtcdHistory } from './use-etcd.ts';

interface TerminalProps {
  readonly node: NodeView;
}

export function Terminal({ node }: TerminalProps) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const session = useSession();
  const cursor = useSessionState((state) => state.cursor);
  const { told } = useEtcdHistory();
  const { id } = node;
  const { parts, running } = useMemo(() => terminalAt(told, id, cursor), [told, id, cursor]);
  const job = running.at(-1);
  const run = (line: string) => void session.act({ type: 'run', node: id, line }).then(() => session.play());
  const interrupt = () => job !== undefined && void session.act({ type: 'interrupt', node: id, job }).then(() => session.play());
  return (
    <section className={styles.terminal} aria-label={words.terminal(id)}>
      <Output parts={parts} onExample={run} />
      {node.health === 'up' ? (
        <Prompt node={id} typed={parts} onRun={run} onInterrupt={interrupt} isRunning={job !== undefined} />
      ) : (
        <p className={styles.down}>{words.down(id)}</p>
      )}
    </section>
  );
}

function partText(words: (typeof ETCD_WORDS)['en' | 'zh']['etcd'], { kind, text }: Pick<TerminalPart, 'kind' | 'text'>): string {
  if (kind === 'exit') return words.exit(text);
  if (kind === 'interrupted') return '^C';
  return kind === 'restart' ? words.restart : text.replace(/\n$/, '');
}

interface OutputProps {
  readonly parts: readonly TerminalPart[];
  readonly onExample: (line: string) => void;
}

function Output({ parts, onExample }: OutputProps) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const box = useRef<HTMLDivElement>(null);
  // The list is made anew at every event; only another last line is a reason to scroll away from what somebody is reading.
  // biome-ignore lint/correctness/useExhaustiveDependencies: what is new stands at the end.
  useEffect(() => void box.current?.scrollTo({ top: box.current.scrollHeight }), [parts.length, parts.at(-1)?.frame]);
  if (parts.length === 0)
    return (
      <div className={styles.output}>
        <p>{words.first}</p>
        {words.examples.map((line) => (
          <button key={line} type="button" onClick={() => onExample(line)}>
            $ {line}
          </button>
        ))}
      </div>
    );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard.
    <div ref={box} className={styles.output} role="log" tabIndex={0}>
      {parts.map(({ kind, text, frame }, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: parts have no names, and stand in their order.
        <pre key={`${frame} ${i}`} data-kind={kind}>
          {partText(words, { kind, text })}
        </pre>
      ))}
    </div>
  );
}

interface PromptProps {
  readonly node: number;
  readonly typed: readonly TerminalPart[];
  readonly isRunning: boolean;
  readonly onRun: (line: string) => void;
  readonly onInterrupt: () => void;
}

function Prompt({ node, typed, isRunning, onRun, onInterrupt }: PromptProps) {
  const { etcd: words } = useWords(ETCD_WORDS);
  const [line, setLine] = useState('');
  /** How far back in what was typed; 0: the line that is being typed. */
  const [back, setBack] = useState(0);
  const earlier = typed.filter(({ kind }) => kind === 'command').map(({ text }) => text);
  const found = completionsOf(line);
  const submit = () => {
    if (line.trim() === '') return;
    onRun(line.trim());
    setLine('');
    setBack(0);
  };
  const recall = (step: number) => {
    const next = Math.min(earlier.length, Math.max(0, back + step));
    setBack(next);
    setLine(next === 0 ? '' : (earlier.at(-next) ?? ''));
  };
  const press = (event: KeyboardEvent<HTMLTextAreaElement>) => {
    const { selectionStart, selectionEnd, value } = event.currentTarget;
    const isOneLine = !value.includes('\n');
    const done = () => event.preventDefault();
    if (event.key === 'Enter' && !event.shiftKey && !event.nativeEvent.isComposing) {
      done();
      submit();
    } else if (event.key === 'ArrowUp' && (isOneLine || back > 0)) {
      done();
      recall(1);
    } else if (event.key === 'ArrowDown' && back > 0) {
      done();
      recall(-1);
    } else if (event.key === 'c' && event.ctrlKey && selectionStart === selectionEnd) {
      done();
      if (isRunning) onInterrupt();
      else setLine('');
    } else if (event.key === 'Tab' && !event.shiftKey && line !== '' && found.length > 0) {
      done();
      setLine(completed(line, found));
    }
  };
  const paste = (event: ClipboardEvent<HTMLTextAreaElement>) => {
    const text = event.clipboardData.getData('text/plain');
    if (withoutPrompt(text) === text) return;
    event.preventDefault();
    setLine((line + withoutPrompt(text)).slice(0, LIMITS.line));
  };
  return (
    <>
      <div className={styles.prompt}>
        <span aria-hidden="true">$</span>
        <textarea
          value={line}
          rows={Math.min(8, line.split('\n').length)}
          maxLength={LIMITS.line}
          aria-label={words.input(node)}
          aria-describedby={`etcd-hint-${node}`}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          spellCheck={false}
          enterKeyHint="go"
          onChange={(event) => setLine(event.target.value)}
          onKeyDown={press}
          onPaste={paste}
        />
        {isRunning && (
          <Button title={words.interruptMeans} onClick={onInterrupt}>
            {words.interrupt}
          </Button>
        )}
        <Button kind="strong" disabled={line.trim() === ''} onClick={submit}>
          {words.run}
        </Button>
      </div>
      <p id={`etcd-hint-${node}`} className={styles.hint}>
        {line !== '' && found.length > 1 && found.length < 12 ? found.join('  ') : words.hint}
      </p>
    </>
  );
}

/** As far as all that is possible agrees; a space after the only one. */
function completed(line: string, found: readonly string[]): string {
  const [first = ''] = found;
  const begun = /\S*$/.exec(line)?.[0] ?? '';
  let length = first.length;
  while (!found.every((word) => word.startsWith(first.slice(0, length)))) length -= 1;
  return line.slice(0, line.length - begun.length) + first.slice(0, length) + (found.length === 1 ? ' ' : '');
}
