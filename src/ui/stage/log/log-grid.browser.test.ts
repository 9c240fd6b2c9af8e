/** The rendered log grid agrees with each node's own state, in seeded random runs with faults. */
import '#testkit/page-features';
import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { runScenario } from '#scenario';
import { RecordedSession } from '#session';
import { entryAt, leaderOf } from '#sim';
import { sampleSize } from '#testkit/sample';
import { randomScenario } from '#testkit/scenario/sample/random';
import { SessionContext } from '../../session-context.tsx';
import { toggleMoreDetail } from '../../state/layout.ts';
import '../../styles/tokens.css';
import { Logs } from './log-panel.tsx';

async function showRandomRun(seed) {
  const scenario = randomScenario(seed);
  const { frames } = runScenario(scenario, 400);
  const session = new RecordedSession({ name: 'random', setup: scenario.cluster, frames });
  const host = document.body.appendChild(document.createElement('div'));
  host.style.cssText = 'display: grid; width: 2400px; height: 700px';
  const root = createRoot(host);
  flushSync(() =>
    root.render(
      createElement(
        SessionContext,
        { value: session },
        createElement(Logs, { place: 'main', box: { left: 0, top: 0, right: 2400, bottom: 700 } }),
      ),
    ),
  );
  await expect.poll(() => host.querySelector('[data-of]'), { timeout: 30_000 }).not.toBeNull();
  const close = () => {
    root.unmount();
    host.remove();
    session.dispose();
  };
  return { frames, session, host, close };
}

/** Raft ignores the end of a write that began in an earlier term. By Log Matching, the disk's last entry then vouches for those before it. */
function isOnDisk({ stable, durable: { last }, log }, index) {
  return index <= stable || (index <= last.index && entryAt(log, last.index)?.term === last.term);
}

test('every drawn cell shows what its own node knows, in rows that keep the node order', async () => {
  toggleMoreDetail();
  onTestFinished(toggleMoreDetail);
  const seen = { unstable: 0, stable: 0, committed: 0, committedElsewhere: 0, progress: 0 };
  const hasSeenEveryKind = () => Object.values(seen).every((count) => count > 100);
  for (let seed = 1; seed <= 12; seed++) {
    if (seed > sampleSize(12, 3) && hasSeenEveryKind()) break;
    const { frames, session, host, close } = await showRandomRun(seed);
    for (const frame of frames) {
      flushSync(() => session.seek(frame.number));
      const rows = [...host.querySelectorAll('[role="row"][data-of]')];
      expect(rows.map((row) => Number(row.dataset.of))).toEqual(frame.nodes.map(({ id }) => id));
      const [drawn, own] = [[], []];
      for (const [i, node] of frame.nodes.entries()) {
        for (const { dataset, firstElementChild } of rows[i].querySelectorAll('[data-state]')) {
          const index = Number(dataset.index);
          const term = firstElementChild.textContent.replace(/^t(erm )?/, '');
          drawn.push([node.id, index, term, dataset.stable, dataset.committed]);
          own.push([node.id, index, `${entryAt(node.log, index)?.term}`, `${isOnDisk(node, index)}`, `${index <= node.commit}`]);
          seen[index <= node.commit ? 'committed' : isOnDisk(node, index) ? 'stable' : 'unstable'] += 1;
          if (index > node.commit && frame.nodes.some(({ commit }) => commit >= index)) seen.committedElsewhere += 1;
        }
        const leader = leaderOf(frame);
        const progress = leader?.id === node.id ? undefined : leader?.progress.find(({ id }) => id === node.id);
        drawn.push([rows[i].lastElementChild.firstElementChild.textContent, rows[i].querySelector('[data-part="progress"]')?.textContent]);
        own.push([`${node.commit}`, progress && `match ${progress.match} · next ${progress.next}`]);
        if (progress !== undefined) seen.progress += 1;
      }
      expect(drawn, `seed ${seed}, frame ${frame.number}`).toEqual(own);
    }
    close();
  }
  for (const [kind, count] of Object.entries(seen)) expect(count, kind).toBeGreaterThan(100);
});

test('a row that does not change does not render', async () => {
  const { frames, session, host, close } = await showRandomRun(3);
  onTestFinished(close);
  // React stores an element's props on it, and replaces them whenever its component renders.
  const propsOf = (element) => Object.entries(element).find(([key]) => key.startsWith('__reactProps'))[1];
  const read = () => [...host.querySelectorAll('[data-of]')].map((row) => ({ html: row.outerHTML, props: propsOf(row) }));
  const count = { skipped: 0, needless: 0, changed: 0 };
  for (const frame of frames) {
    const before = read();
    flushSync(() => session.seek(frame.number));
    for (const [i, { html, props }] of read().entries()) {
      if (props === before[i]?.props) count.skipped += 1;
      else count[html === before[i]?.html ? 'needless' : 'changed'] += 1;
    }
  }
  expect(count.changed).toBeGreaterThan(20);
  expect(count.skipped).toBeGreaterThan(count.changed);
  expect(count.needless).toBe(0);
});
