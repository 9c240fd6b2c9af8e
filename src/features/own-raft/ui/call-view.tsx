/** Shows the calls of one step: each handler with its arguments, result, effects, and the state before and after. */
import type { Frame } from '#sim';
import { useWords } from '#ui/feature-text.ts';
import { OWN_WORDS } from '../text/index.ts';
import { type CallSummary, summarizeCall } from '../view/call-summary.ts';
import styles from './call-view.module.css';

export function CallView({ frame: { event, handled = [] } }: { readonly frame: Pick<Frame, 'event' | 'handled'> }) {
  const { own } = useWords(OWN_WORDS);
  if (event.type === 'origin' || handled.length === 0) return <p className={styles.none}>{own.call.none}</p>;
  // biome-ignore lint/suspicious/noArrayIndexKey: a call has no identity but its position in the frame.
  return handled.map((call, position) => <Call key={position} node={event.node} summary={summarizeCall(call)} />);
}

function Call({ node, summary }: { readonly node: number; readonly summary: CallSummary }) {
  const words = useWords(OWN_WORDS).own.call;
  const parts = [
    [words.arguments, summary.arguments],
    [words.result, summary.result === undefined ? [] : [summary.result]],
    [words.effects, summary.effects],
    [words.printed, summary.printed],
  ] as const;
  return (
    <div className={styles.call}>
      <h2>{words.title(node, summary.handler)}</h2>
      <dl>
        {parts
          .filter(([, lines]) => lines.length > 0)
          .map(([title, lines]) => (
            <div key={title}>
              <dt>{title}</dt>
              <dd translate="no">{lines.join('\n')}</dd>
            </div>
          ))}
      </dl>
      <table>
        <thead>
          <tr>
            <th scope="col">{words.field}</th>
            <th scope="col">{words.before}</th>
            <th scope="col">{words.after}</th>
          </tr>
        </thead>
        <tbody translate="no">
          {summary.state.map(({ field, before, after }) => (
            <tr key={field}>
              <th scope="row">{field}</th>
              <td>{before}</td>
              <td>{after === before || after === undefined ? after : <mark>{after}</mark>}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
