/** The button that starts every scenario: it plays to the next scene, or without end if there is none. */
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import { useScene } from '../../state/scene.ts';

export function StartButton() {
  const session = useSession();
  const { views } = useText();
  const { next } = useScene(useSessionState(({ cursor }) => cursor));
  return (
    <Button kind="strong" title={views.startHint} data-moves-run="play" onClick={() => session.play(next?.frame)}>
      <Icon name="play" size={18} />
      {views.start}
    </Button>
  );
}
