/** Inside shows the Ready in every kind of cluster. */
import '#testkit/page-features';
import { expect, test } from 'vitest';
import { openTestSession } from '#testkit/session/session';
import { machineOf } from '../core/index.ts';
import { eventInside } from './event-inside.ts';

test.each(['calm-election', 'two-regions', 'region-epochs', 'etcd-put'])(
  'in %s, an event that reaches the disk has a Ready',
  async (id) => {
    const { session } = await openTestSession({ fragment: `#${id}?step=80` });
    const hasReady = (number) => {
      const frame = session.frame(number);
      let event = eventInside(session, frame, machineOf(frame));
      while (event.reading === undefined) event = eventInside(session, frame, machineOf(frame));
      return event.reading.trace?.readys.length > 0;
    };
    const steps = Array.from({ length: 70 }, (_, at) => at + 10).filter((number) => session.frame(number).event.type === 'deliver');
    expect(steps.some(hasReady)).toBe(true);
  },
);
