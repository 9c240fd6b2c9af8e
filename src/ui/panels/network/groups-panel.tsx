/** A table that says which node is in which group, and what each group can do. */

import type { Frame } from '#sim';
import { badgeText, partitionGroups, sideReason } from '#view/network';
import { useFrame, useSetup, useText } from '../../session-context.tsx';
import { useIsQuestionOpen } from '../../state/stage-scene.ts';
import styles from './groups-panel.module.css';
import { GroupsTable } from './groups-table.tsx';

export function GroupsPanel() {
  const { network } = useText();
  const frame = useFrame();
  return (
    <>
      <h2 className={styles.title}>{network.groups.title}</h2>
      <GroupsTable frame={frame} />
      <Forecast frame={frame} />
    </>
  );
}

/** What each side can do, and why. Hidden while a lesson asks a question, which may be about just that. */
function Forecast({ frame }: { readonly frame: Frame }) {
  const text = useText();
  const { network, screen } = text;
  const setup = useSetup();
  if (useIsQuestionOpen() || frame.links.length === 0) return null;
  return (
    <section aria-label={network.groups.forecast}>
      <h2 className={styles.title}>{network.groups.forecast}</h2>
      <ul className={styles.forecast}>
        {partitionGroups(frame, setup).map((side, place) => {
          const sentences = [network.groups.side(place, side.nodes, badgeText(network, side).long), sideReason(text, frame, side, setup)];
          return <li key={side.nodes.join()}>{screen.sentences(sentences.filter((each) => each !== undefined))}</li>;
        })}
      </ul>
    </section>
  );
}
