/** The cards of the example incidents. Each shows who led, and when nobody did. */
import type { ReactNode } from 'react';
import { exampleId } from '#page/example-files.ts';
import { FILES_PARAMETER } from '#page/kept-files.ts';
import { useWords } from '#ui/feature-text.ts';
import { Card, Cards, Section } from '#ui/kit/pages.ts';
import { EXAMPLE_INCIDENTS } from '../examples/names.ts';
import { TIMELINES } from '../examples/timelines.ts';
import { LOGS_WORDS } from '../text/index.ts';
import styles from './server-logs.module.css';

export function Examples(): ReactNode {
  const { examples: words } = useWords(LOGS_WORDS).serverLogs;
  return (
    <Section title={words.title} note={words.about}>
      <Cards>
        {EXAMPLE_INCIDENTS.map((name) => (
          <Card
            key={name}
            {...words.incidents[name]}
            to={{ screen: 'log-analysis', parameters: { [FILES_PARAMETER]: exampleId(name) } }}
            picture={
              <svg className={styles.example} viewBox="0 0 280 80" aria-hidden="true">
                {Object.entries(TIMELINES[name].paths).map(([state, path]) => (
                  <path key={state} d={path} data-is={state} />
                ))}
                <text x={TIMELINES[name].outage} y={10}>
                  {words.noLeader}
                </text>
              </svg>
            }
          />
        ))}
      </Cards>
    </Section>
  );
}
