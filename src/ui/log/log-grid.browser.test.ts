/** The rendered log grid agrees with each node's own state, in seeded random runs with faults. */
import '#testkit/page-features';
import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, test } from 'vitest';
import { randomScenario, runScenario } from '#scenario';
import { RecordedSession } from '#session';
import { entryAt, leaderOf } from '#sim';
import { CATALOGUES } from '../language/catalogue.ts';
import { SessionContext } from '../session-context.tsx';
import '../styles/tokens.css';
import { LogsView } from './log-panel.tsx';

test('every drawn cell shows what its own node knows, in rows that keep the node order', async () => {
  await CATALOGUES.en.fetch();
  const seen = { unstable: 0, stable: 0, committed: 0, committedElsewhere: 0, progress: 0 };
  for (let seed = 1; seed <= 12; seed++) {
    const scenario = randomScenario(seed);
    const { frames } = runScenario(scenario, 400);
    const session = new RecordedSession({ name: 'random', setup: scenario.cluster, frames });
    const host = document.body.appendChild(document.createElement('div'));
    host.style.cssText = 'display: grid; width: 2400px; height: 700px';
    const root = createRoot(host);
    flushSync(() => root.render(createElement(SessionContext, { value: session }, createElement(LogsView))));
    // The columns with the commit index and the progress appear once the grid is measured.
    await expect
      .poll(() => host.querySelector('[role="row"][data-of]')?.lastElementChild?.children.length, { timeout: 30_000 })
      .toBeGreaterThan(2);
    for (const frame of frames) {
      flushSync(() => session.seek(frame.number));
      const rows = [...host.querySelectorAll('[role="row"][data-of]')];
      expect(rows.map((row) => Number(row.dataset.of))).toEqual(frame.nodes.map(({ id }) => id));
      const [drawn, own] = [[], []];
      for (const [i, node] of frame.nodes.entries()) {
        for (const { dataset, firstElementChild, lastElementChild } of rows[i].querySelectorAll('[data-state]')) {
          const index = Number(dataset.index);
          const term = (firstElementChild.tagName === 'DEL' ? lastElementChild.previousElementSibling : firstElementChild).textContent;
          drawn.push([node.id, index, term, dataset.stable, dataset.committed]);
          own.push([node.id, index, `${entryAt(node.log, index)?.term}`, `${index <= node.stable}`, `${index <= node.commit}`]);
          seen[index <= node.commit ? 'committed' : index <= node.stable ? 'stable' : 'unstable'] += 1;
          if (index > node.commit && frame.nodes.some(({ commit }) => commit >= index)) seen.committedElsewhere += 1;
        }
        const leader = leaderOf(frame);
        const progress = leader?.id === node.id ? undefined : leader?.progress.find(({ id }) => id === node.id);
        drawn.push([...rows[i].lastElementChild.children].slice(-3).map(({ textContent }) => textContent));
        own.push([`${node.commit}`, `${progress?.next ?? ''}`, `${progress?.match ?? ''}`]);
        if (progress !== undefined) seen.progress += 1;
      }
      expect(drawn, `seed ${seed}, frame ${frame.number}`).toEqual(own);
    }
    root.unmount();
    host.remove();
    session.dispose();
  }
  for (const [kind, count] of Object.entries(seen)) expect(count, kind).toBeGreaterThan(100);
});
