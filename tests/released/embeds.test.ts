/** The addresses of embeds, as authors have pasted them into their articles. */
import { vi } from 'vitest';
import { openFigure } from '#testkit/ui/app/embedded/story';
import { embedOptions } from '../../src/features/embed/ui/options.ts';
import { testFormats } from './released.testkit.ts';

await vi.hoisted(async () => (await import('#testkit/ui/state/without-browser')).withoutBrowser());

async function shown(address) {
  const { search, hash } = new URL(address, 'https://example.org/');
  const { controls, hasViews, range: chosen } = embedOptions(search);
  const { session, known } = await openFigure(hash, chosen);
  const { start, end } = (await known()).range;
  const { cursor, isTrueTime } = session.store.getState();
  return {
    controls: controls.join(),
    hasViews,
    isTrueTime,
    steps: [start, cursor, end],
    hash: (session.frame(cursor).hash >>> 0).toString(16),
  };
}

testFormats([
  {
    format: 'an embed of 4.0.0',
    open: () => shown('?embed=1&controls=step%2Cscrub%2Cplay#leader-crash?step=80'),
    means: { controls: 'step,scrub,play', hasViews: true, isTrueTime: false, steps: [39, 80, 178], hash: '56adafe8' },
  },
  {
    format: 'an embed with `act`, `views`, `from`, `to` and `axis`',
    open: () => shown('?embed=1&controls=step,scrub,play,act&views=off&from=60&to=150#leader-crash?step=80&view=space-time&axis=time'),
    means: { controls: 'step,scrub,play,act', hasViews: false, isTrueTime: true, steps: [60, 80, 150], hash: '56adafe8' },
  },
]);
