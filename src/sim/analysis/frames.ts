/** Reading frames of one run. */
import type { FrameNumber } from '../command.ts';
import type { Flight, Frame } from '../frame.ts';
import { FlightList, storedFlights } from '../network/flight-list.ts';

/** What was found in the frames up to `known.last`, if the run up to `end` has that frame still. Undefined: it was cut, and went another way. */
export function stillTrue<T extends { readonly last: Frame }>(
  known: T | undefined,
  frameAt: (number: FrameNumber) => Frame,
  end: Frame,
): T | undefined {
  return known !== undefined && known.last.number <= end.number && frameAt(known.last.number) === known.last ? known : undefined;
}

/** The flights that the event of this frame has sent: they stand last. */
export function sentBy(frame: Frame): readonly Flight[] {
  const stored = storedFlights(frame);
  const flights = stored instanceof FlightList ? stored.tailFor(frame.number) : stored;
  let first = flights.length;
  while (first > 0 && flights[first - 1]?.sentIn === frame.number) first -= 1;
  return first === flights.length ? [] : flights.slice(first);
}
