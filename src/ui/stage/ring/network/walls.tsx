/** The walls between sides that share one ring. */
import type { ReactNode } from 'react';
import type { StageLayout } from '#view/stage';
import styles from '../cluster-view.module.css';

export function Walls({ layout }: { readonly layout: StageLayout }): ReactNode {
  return layout.walls.map(({ from, to }) => (
    <path key={from.x} className={styles.wall} d={`M${from.x} ${from.y}L${to.x} ${to.y}`} data-mark="wall" />
  ));
}
