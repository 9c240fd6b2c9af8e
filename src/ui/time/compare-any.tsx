/** Compares this run with one of its other futures, the latest first; without any it says how one begins. */

import { useState } from 'react';
import { useStore } from 'zustand';
import type { Branch } from '#session';
import { actText } from '#view/time';
import { Dialog } from '../controls/dialog.tsx';
import { useSession, useText } from '../session-context.tsx';
import { CompareDialog } from './compare-dialog.tsx';

export function CompareAny({ onClose }: { readonly onClose: () => void }) {
  const session = useSession();
  const list = useStore(session.store, () => session.branches());
  const [chosen, setChosen] = useState(0);
  const branch = list[chosen] ?? list[0];
  if (branch === undefined) return <NoFuture onClose={onClose} />;
  return (
    <CompareDialog branch={branch} onClose={onClose}>
      {list.length > 1 && <Choice list={list} chosen={chosen} onChoose={setChosen} />}
    </CompareDialog>
  );
}

interface ChoiceProps {
  readonly list: readonly Branch[];
  readonly chosen: number;
  readonly onChoose: (chosen: number) => void;
}

function Choice({ list, chosen, onChoose }: ChoiceProps) {
  const session = useSession();
  const text = useText();
  const { branches: words } = text.time;
  const nameOf = ({ acts: [first], parted }: Branch) => {
    const what = first === undefined ? words.noActs : actText(text, first.command, session.frame(parted));
    return `${what}, ${words.parted(parted)}`;
  };
  return (
    <select aria-label={text.keys.compare.with} value={chosen} onChange={(event) => onChoose(Number(event.target.value))}>
      {list.map((branch, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a place in the list is what is chosen.
        <option key={i} value={i}>
          {nameOf(branch)}
        </option>
      ))}
    </select>
  );
}

function NoFuture({ onClose }: { readonly onClose: () => void }) {
  const { comparing, keys } = useText();
  return (
    <Dialog title={comparing.title} onClose={onClose}>
      <p>
        <strong>{keys.compare.none}</strong> {keys.compare.how}
      </p>
    </Dialog>
  );
}
