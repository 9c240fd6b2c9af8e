import '#testkit/page-features';
import { createElement as h, Suspense } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { presetScenario, runScenario } from '#scenario';
import { RecordedSession } from '#session';
import { SessionContext } from '../session-context.tsx';
import { WithScene } from '../state/stage-scene.ts';
import '../styles/tokens.css';
import { Stage } from './stage.tsx';

/** Node 1 leads a minority, so the stage calls it stale unless a question is open. */
const STEP = 72;
const LESSON = { isLesson: true, isGuided: true };

function mountStage() {
  const scenario = presetScenario('minority-partition', undefined);
  const session = new RecordedSession({ name: 'lesson', setup: scenario.cluster, frames: runScenario(scenario, STEP).frames });
  session.seek(STEP);
  const host = document.body.appendChild(document.createElement('div'));
  host.style.cssText = 'display: inline-grid; width: 1000px; height: 560px';
  const root = createRoot(host);
  onTestFinished(() => {
    root.unmount();
    host.remove();
    session.dispose();
  });
  const visible = (selector) => [...host.querySelectorAll(selector)].filter((each) => each.getBoundingClientRect().width > 0);
  return {
    show: (scene) => root.render(h(SessionContext, { value: session }, h(Suspense, null, h(WithScene, { scene }, h(Stage))))),
    read: () => ({
      nodes: visible('[data-mark="node"]').length,
      hasTerms: visible('[data-mark="term"]').length > 0,
      hasLogs: visible('[data-part="logs"]').length > 0,
      revealsStaleLeader: visible('[data-stale="true"]').length > 0,
      outlined: visible('[data-point]').map(({ dataset }) => dataset.node),
    }),
  };
}

test("two lessons' stages on one page each follow their own scene", async () => {
  const asking = { ...LESSON, hidden: ['terms', 'logs'], isAsking: true, outlined: [2] };
  const concealed = { nodes: 5, hasTerms: false, hasLogs: false, revealsStaleLeader: false, outlined: ['2'] };
  const whole = { nodes: 5, hasTerms: true, hasLogs: true, revealsStaleLeader: true, outlined: [] };
  const [left, right] = [mountStage(), mountStage()];
  const both = () => [left.read(), right.read()];

  left.show(asking);
  right.show(LESSON);
  await expect.poll(both, { timeout: 30_000 }).toEqual([concealed, whole]);

  left.show(LESSON);
  right.show(asking);
  await expect.poll(both, { timeout: 30_000 }).toEqual([whole, concealed]);
});
