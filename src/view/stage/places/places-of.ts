/** Chooses the places of the labels that suit a layout. */
import type { StageLayout } from '../layout.ts';
import type { Segment, Space } from '../space.ts';
import { badgeSlot } from './badge.ts';
import { crowdPlaces } from './crowd-places.ts';
import type { LabelPlaces } from './label-places.ts';
import { hasFixedPlaces } from './label-sizes.ts';
import { nodePlaces } from './node-places.ts';
import { rowPlaces } from './row-places.ts';
import { narrowed } from './slot.ts';

export interface Surroundings {
  /** Holds the nodes, and every label that already stands. */
  readonly space: Space;
  /** The amber arrow. */
  readonly arrow?: Segment | undefined;
  /** Messages wait for the user. In rows, their labels need the room left of the heads. */
  readonly hasWaiting?: boolean;
}

export function placesOf(layout: StageLayout, { space, arrow, hasWaiting = false }: Surroundings): LabelPlaces {
  if (layout.rows !== undefined) return rowPlaces(layout, layout.rows, space, hasWaiting);
  return hasFixedPlaces(layout) ? ringPlaces(layout, space) : crowdPlaces(layout, space, arrow);
}

/** The places are fixed. They are only narrowed by a long badge, or by an annotation, which leaves the usual widths free. */
function ringPlaces(layout: StageLayout, space: Space): LabelPlaces {
  const places = nodePlaces(layout);
  return {
    badge: (node) => badgeSlot(layout, node),
    clients: (node) => {
      const { client, secondRequest } = places[node - 1] ?? {};
      return [client, secondRequest].flatMap((slot) => (slot === undefined ? [] : narrowed(slot, space.areas())));
    },
    note: (node, items) => [{ items, lines: (places[node - 1]?.note ?? []).map((line) => narrowed(line, space.areas())) }],
  };
}
