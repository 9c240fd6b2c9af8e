/** Chooses the places of the labels that suit a layout. */
import type { StageLayout } from '../layout.ts';
import type { Segment, Space } from '../space.ts';
import { badgeSlot } from './badge.ts';
import { crowdPlaces } from './crowd-places.ts';
import type { LabelPlaces } from './label-places.ts';
import { hasFixedPlaces, labelSizes } from './label-sizes.ts';
import { nodePlaces } from './node-places.ts';
import { rowPlaces } from './row-places.ts';
import { narrowed, slotWidth } from './slot.ts';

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

/**
 * The places are fixed, and only a long badge or an annotation narrows them. In a low band, a site's label may leave a client too little
 * for its words. That client takes the nearest free room instead.
 */
function ringPlaces(layout: StageLayout, space: Space): LabelPlaces {
  const places = nodePlaces(layout);
  const { clientWidth } = labelSizes(layout.detail);
  return {
    badge: (node) => badgeSlot(layout, node),
    clients: (node, requests) => {
      const { client, secondRequest } = places[node - 1] ?? {};
      if (client === undefined) return [];
      const slots = [client, secondRequest]
        .flatMap((slot) => (slot === undefined ? [] : narrowed(slot, space.areas())))
        .filter((slot) => slotWidth(slot) >= Math.min(clientWidth, slotWidth(client)) - 1);
      return slots.length > 0 ? slots : crowdPlaces(layout, space, undefined).clients(node, requests);
    },
    note: (node, items) => [{ items, lines: (places[node - 1]?.note ?? []).map((line) => narrowed(line, space.areas())) }],
  };
}
