import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, test } from 'vitest';
import { createStore } from 'zustand';
import { presetScenario } from '#scenario';
import { openTestSession } from '#testkit/session/session';
import { SessionContext, StoreContext } from '../context/use-session.ts';
import { useCausality } from './causality.ts';

test('a stage that lags behind the run gets the same index as a panel', async () => {
  const { session } = await openTestSession();
  await session.openScenario(presetScenario('calm-election', undefined), 20);
  const state = session.store.getState();
  const indexAt = (head) => {
    let index = null;
    const Reader = () => {
      index = useCausality(true);
      return null;
    };
    const store = createStore(() => ({ ...state, head }));
    const reader = createElement(StoreContext, { value: store }, createElement(Reader));
    const root = createRoot(document.createElement('div'));
    flushSync(() => root.render(createElement(SessionContext, { value: session }, reader)));
    root.unmount();
    return index;
  };
  const ofPanel = indexAt(state.head);
  expect(ofPanel.last.number).toBe(state.head);
  expect(indexAt(state.head - 1) === ofPanel).toBe(true);
});
