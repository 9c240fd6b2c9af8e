/** The button that starts every scenario: it plays to the next scene, or without end if there is none. */

import { playToNextScene } from '../../actions/time/scenes.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useText } from '../../session-context.tsx';

export function StartButton() {
  const session = useSession();
  const { views } = useText();
  return (
    <Button kind="strong" title={views.startHint} data-moves-run="play" onClick={() => playToNextScene(session)}>
      <Icon name="play" size={18} />
      {views.start}
    </Button>
  );
}
