/** Helpers for reading the frames of a run. */
import type { FrameNumber } from '../command.ts';
import type { Flight, Frame } from '../frame.ts';
import { FlightList, storedFlights } from '../network/flight-list.ts';

/**
 * Returns a cached analysis of the frames up to `known.last`, if the run up to `end` still contains that frame. Returns undefined if the
 * run ends earlier, or was rewound and has continued differently.
 */
export function stillTrue<T extends { readonly last: Frame }>(
  known: T | undefined,
  frameAt: (number: FrameNumber) => Frame,
  end: Frame,
): T | undefined {
  return known !== undefined && known.last.number <= end.number && frameAt(known.last.number) === known.last ? known : undefined;
}

/** Returns the messages that this frame's event sent. They are the last ones in the frame's list. */
export function sentBy(frame: Frame): readonly Flight[] {
  const stored = storedFlights(frame);
  const flights = stored instanceof FlightList ? stored.tailFor(frame.number) : stored;
  let first = flights.length;
  while (first > 0 && flights[first - 1]?.sentIn === frame.number) first -= 1;
  return first === flights.length ? [] : flights.slice(first);
}
