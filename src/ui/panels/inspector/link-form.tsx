/** The form for a link's latency, jitter, loss and duplicates. It applies what it shows, or names the field that is wrong. */
import { type FormEvent, type ReactNode, useState } from 'react';
import type { Frame } from '#sim';
import { linkOf } from '#view/stage';
import { Button } from '../../controls/button.tsx';
import { useSession, useSetup, useText } from '../../session-context.tsx';
import { giveCommand, useCanGive, useIsForbidden } from '../../state/allowed-commands.ts';
import { FIELD_NAMES, FIELDS, type FieldName, readLinkFields, writeLinkFields } from './link-fields.ts';
import styles from './panels.module.css';

interface LinkFormProps {
  readonly a: number;
  readonly b: number;
  readonly frame: Frame;
}

export function LinkForm({ a, b, frame }: LinkFormProps): ReactNode {
  const session = useSession();
  const setup = useSetup();
  const { screen, network } = useText();
  const labels = { ...screen.details, duplicate: network.menu.duplicatePercent };
  const canGive = useCanGive();
  const link = linkOf(frame, a, b) ?? setup;
  const actual = { ...writeLinkFields(link), reorder: link.reorder };
  // The typed values last until the link's own values change, as they do after Apply, Undo or a step back.
  const basis = JSON.stringify([a, b, actual]);
  const [draft, setDraft] = useState<{ readonly basis: string; readonly values: typeof actual; readonly wrong?: FieldName }>();
  if (draft !== undefined && draft.basis !== basis) setDraft(undefined);
  const { values = actual, wrong } = draft ?? {};
  const change = (changed: Partial<typeof actual>): void => setDraft({ basis, values: { ...values, ...changed } });
  const command = { type: 'link', from: a, to: b, both: true, reorder: values.reorder } as const;
  const apply = (event: FormEvent): void => {
    event.preventDefault();
    const read = readLinkFields(values);
    if (typeof read === 'string') setDraft({ basis, values, wrong: read });
    else void giveCommand(session, { ...command, ...read });
  };
  if (useIsForbidden()(command)) return null;
  return (
    <form className={styles.form} onSubmit={apply}>
      {FIELD_NAMES.map((name) => (
        <label key={name} className={styles.field}>
          <span>{labels[name]}</span>
          <input
            className={styles.input}
            inputMode="decimal"
            aria-invalid={name === wrong}
            value={values[name]}
            onChange={({ target }) => change({ [name]: target.value })}
          />
        </label>
      ))}
      <label className={styles.pick}>
        <input type="checkbox" checked={values.reorder} onChange={({ target }) => change({ reorder: target.checked })} />
        {network.menu.reorder}
      </label>
      <Button type="submit" disabled={!canGive(command)}>
        {screen.details.apply}
      </Button>
      {wrong !== undefined && <p role="alert">{screen.details.wrongNumber(labels[wrong], FIELDS[wrong].most, 1 / FIELDS[wrong].scale)}</p>}
    </form>
  );
}
