/** The buttons that lead to the features, in Help. */

import { LAB, navigate } from '#page/route.ts';
import { openFeature } from '../../actions/open-feature.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { features } from '../../installed-features.ts';
import { useSession, useText } from '../../session-context.tsx';

interface EntryPointsProps {
  /** Called before a feature opens. */
  readonly onOpen?: () => void;
}

export function EntryPoints({ onOpen }: EntryPointsProps) {
  const session = useSession();
  const language = useText().language;
  return features().all.map((feature) => {
    const { id, icon = '', entry } = feature;
    if (entry === undefined) return null;
    const open = (): void => {
      onOpen?.();
      if (entry.preset === undefined) return openFeature(feature);
      navigate(LAB);
      void session.openPreset(entry.preset);
    };
    return (
      <Button key={id} onClick={open}>
        <Icon path={icon} size={16} />
        {entry.title[language]}
      </Button>
    );
  });
}
