/** The region errors that led a client to its current attempt. */
import type { ClientCall, Frame, FrameNumber, Refused } from '#sim';

/** Returns the refusals of the earlier attempts, oldest first. */
export function refusalsBefore(frameAt: (number: FrameNumber) => Frame, { askedIn, op }: ClientCall): readonly Refused[] {
  const event = frameAt(askedIn).regions?.find(({ number }) => number === askedIn)?.event;
  if (event?.type !== 'retry' || event.because === undefined) return [];
  const { regions, time } = frameAt(event.because.frame);
  const earlier = regions?.[event.because.region - 1]?.calls.findLast(
    (call) => call.endedAt === time && call.op.key === op.key && call.askedIn < askedIn,
  );
  return [...(earlier === undefined ? [] : refusalsBefore(frameAt, earlier)), event.because];
}
