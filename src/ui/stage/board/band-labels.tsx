/** The heading of each band of a partition, and the walls between the bands. */
import { type ReactNode, useContext } from 'react';
import { type Box, type StagePlan, textWidth, widthOf } from '#view/stage';
import { TextButton } from '../../controls/button.tsx';
import { useSession, useText } from '../../session-context.tsx';
import { giveCommand, useCanGive } from '../../state/commands/allowed-commands.ts';
import { SideContext } from '../../state/comparison/comparison.ts';
import { useSideBadges } from '../ring/labels/use-side-badges.ts';
import styles from './board.module.css';
import { boxStyle } from './box-style.ts';

/** Pixels before a heading. */
const INDENT = 10;
const HEAL = { type: 'heal-all' } as const;

export function BandLabels({ plan: { headings, walls, layout } }: { readonly plan: StagePlan }): ReactNode {
  const badges = useSideBadges();
  const fontSize = layout?.terse === false ? 14 : 12;
  return (
    <>
      {headings.map((box, side) => {
        const { nodes = [], wordings = [], isGood } = badges[side] ?? {};
        const words = box && (wordings.find((each) => textWidth(each, fontSize) + INDENT <= widthOf(box)) ?? wordings.at(-1));
        if (box === undefined || words === undefined) return null;
        return (
          <p
            key={nodes[0]}
            className={styles.heading}
            style={{ left: INDENT, top: box.top, fontSize }}
            data-mark={`group ${side}`}
            data-good={isGood}
          >
            {words}
          </p>
        );
      })}
      {walls.map((box, position) => (
        <Wall key={box.top} box={box} isFirst={position === 0} />
      ))}
    </>
  );
}

/** Heal removes every wall, so only the first has the button. The style sheet hides it where a screen takes no commands. */
function Wall({ box, isFirst }: { readonly box: Box; readonly isFirst: boolean }): ReactNode {
  const session = useSession();
  const { ring, views } = useText();
  const isCompared = useContext(SideContext) !== undefined;
  const canHeal = useCanGive()(HEAL) && !isCompared;
  return (
    <div className={styles.wall} style={boxStyle(box)} data-mark="wall">
      {isFirst && <span className={styles.plate}>{ring.wall}</span>}
      {isFirst && canHeal && (
        <TextButton
          className={`${styles.plate} ${styles.heal}`}
          aria-label={ring.wallHeals}
          title={views.commandKeys.heal}
          data-low=""
          data-paper="no"
          onClick={() => void giveCommand(session, HEAL)}
        >
          {views.shortActs.heal}
        </TextButton>
      )}
    </div>
  );
}
