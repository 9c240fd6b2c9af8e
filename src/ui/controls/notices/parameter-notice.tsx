/** Names each page parameter whose value is unknown, and lists the values that it can have. */
import { type ReactNode, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { useText } from '../../session-context.tsx';
import { NoticeRow } from './notice-bar.tsx';
import { unknownParameters } from './unknown-parameters.ts';

const SHOWN_CHARACTERS = 40;

/** Outlives the component, which each screen mounts again. Dismissing the notice empties it. */
let unknown = unknownParameters(currentUrl().searchParams);

/** Adds the parameters of a feature's own app. Call it before the page is drawn. */
export function reportUnknownParameters(more: typeof unknown): void {
  unknown = [...unknown, ...more];
}

export function ParameterNotice(): ReactNode {
  const { views } = useText();
  const [shown, setShown] = useState(unknown);
  const dismiss = (): void => {
    unknown = [];
    setShown(unknown);
  };
  if (shown.length === 0) return null;
  return (
    <NoticeRow code="unknown-parameter" onDismiss={dismiss}>
      {shown.map(({ name, value, allowed }) => (
        <p key={name}>{views.unknownParameter(name, value.slice(0, SHOWN_CHARACTERS), allowed.join(', '))}</p>
      ))}
    </NoticeRow>
  );
}
