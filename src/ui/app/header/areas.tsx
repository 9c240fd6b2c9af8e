/** The four areas of the page. They have the same places on every screen, and the current one is marked. */
import type { ReactNode } from 'react';
import { navigate, useRoute } from '#page/route.ts';
import { Button } from '../../controls/button.tsx';
import type { FeatureScreen } from '../../feature.ts';
import { useText } from '../../session-context.tsx';
import { AREA_SCREENS, areaOf, LAB_SCREEN, screenNamed, useIsStudentScreen } from '../screens/screen-list.ts';
import { ToolsMenu } from './tools-menu.tsx';
import styles from './top-bar.module.css';

export function Areas({ screen }: { readonly screen: FeatureScreen }): ReactNode {
  const { language, screen: words } = useText();
  const isStudent = useIsStudentScreen();
  const { parameters } = useRoute();
  // A lecture that came as a link is read by students, who are in none of the areas.
  const current = parameters.lecture === undefined ? areaOf(screenNamed(parameters.host ?? screen.name)) : undefined;
  // In the laboratory, the run of a graded lesson would play on to its answers.
  const isWithheld = (name: string): boolean => isStudent && (name === 'teach' || (name === LAB_SCREEN.name && screen.showsRun));
  return (
    <nav className={styles.areas} aria-label={words.name} data-paper="no">
      {AREA_SCREENS.map((name) => (
        <div key={name} data-current={name === current} data-hidden={isWithheld(name)}>
          <Button kind="plain" aria-current={name === current} onClick={() => navigate({ screen: name })}>
            {screenNamed(name).title[language]}
          </Button>
        </div>
      ))}
      <div data-current={current === 'tools'} aria-current={current === 'tools'}>
        <ToolsMenu screen={screen} isCompact={false} />
      </div>
    </nav>
  );
}
