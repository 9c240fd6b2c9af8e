/** Back and Next for the scenes of a rule's story, with the number of the scene between them. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { turnStory } from '../../actions/time/story.ts';
import { Button } from '../../controls/button.tsx';
import { Icon } from '../../controls/icon.tsx';
import { useSession, useSessionState, useText } from '../../session-context.tsx';
import type { OpenComparison } from '../../state/comparison/comparison.ts';
import styles from './compared-timeline.module.css';

export function StorySteps({ open: { comparison, story = [] } }: { readonly open: OpenComparison }): ReactNode {
  const session = useSession();
  const { compare: words } = useText();
  // A step of either run can pass a scene.
  useStore(comparison.sessions[1].store, () => comparison.adjacentScene(1));
  const next = useSessionState(() => comparison.destination() ?? comparison.adjacentScene(1));
  const hasPrevious = useSessionState(() => (comparison.destination() ?? comparison.adjacentScene(-1)) !== undefined);
  const number = next === undefined ? story.length : Math.max(1, story.indexOf(next));
  return (
    <div className={styles.story} data-part="story-steps" data-paper="no">
      <Button data-moves-run="" disabled={!hasPrevious} onClick={() => void turnStory(session, -1)}>
        <Icon name="left" size={16} />
        {words.story.back}
      </Button>
      <span>{words.story.place(number, story.length)}</span>
      <Button
        kind={next === undefined ? 'quiet' : 'strong'}
        data-moves-run=""
        onClick={() => void (next === undefined ? comparison.showStart() : turnStory(session, 1))}
      >
        {next === undefined ? words.fromStart : words.story.next}
        {next !== undefined && <Icon name="right" size={16} />}
      </Button>
    </div>
  );
}
