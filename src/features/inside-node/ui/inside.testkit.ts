/** The Inside view of a session, without React. */
import type { Scenario } from '#scenario';
import type { Session } from '#session';
import type { FrameNumber } from '#sim';
import { openTestSession } from '#testkit/session/session';
import { EN } from '#view/text';
import { machineOf } from '../core/index.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { contentsOf, describeInside, insideScene, stepSentence } from '../view/index.ts';
import { eventInside } from './event-inside.ts';

const TEXT = { ...EN, ...INSIDE_WORDS.en };

export function substepsOf(session: Session, number: FrameNumber) {
  const frame = session.frame(number);
  const node = machineOf(frame);
  let event = eventInside(session, frame, node);
  while (event.reading === undefined) event = eventInside(session, frame, node);
  return event.steps.map((step, at) => {
    const contents = contentsOf({ ...event, at }, session.setup(), TEXT);
    const scene = (width = 1_366) => insideScene({ ...event, at, snapshot: contents.snapshot, size: { width, height: 465 } });
    const sentence = () => stepSentence(event.steps, at, frame, TEXT, session.setup().asyncStorageWrites, event.reading.trace);
    return { step, contents, scene, sentence, lines: () => describeInside(scene(), contents, TEXT).lines };
  });
}

export async function openInside(scenario: Scenario, head: FrameNumber) {
  const { session } = await openTestSession();
  await session.openScenario(scenario, head);
  return { session, substepsAt: (number: FrameNumber) => substepsOf(session, number) };
}
