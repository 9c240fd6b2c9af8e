/** Fills the fixed places of the nodes on a ring of up to nine: each node's badge, its note and its client. */
import type { NodeId } from '#raft';
import type { Area, PlacedClient, PlacedNoteItem, StageLayout } from '#view/stage';
import { badgeArea, labelSizes, narrowed, nodePlaces, placeClient, placeNote, placeOf } from '#view/stage';
import type { RequestState } from '#view/step';
import type { NodeModel, Wording } from '../node/node-lines.ts';
import { badgeText, type NodeCause, noteItems } from '../node/note-items.ts';
import type { ClientRequest } from './use-client.ts';

/** A node's badge and note. The note's places are relative to the node's centre. */
export interface FixedLabels {
  readonly badge: string;
  readonly note: readonly PlacedNoteItem[];
}

export interface ClientLabel {
  readonly request: ClientRequest;
  readonly place: PlacedClient;
}

export interface FilledPlaces {
  /** By node. */
  readonly nodes: readonly FixedLabels[];
  readonly clients: readonly ClientLabel[];
  /** The areas that these labels cover. */
  readonly areas: readonly Area[];
}

export interface PlaceContent {
  readonly models: readonly NodeModel[];
  readonly wording: Wording;
  readonly requests: readonly ClientRequest[];
  readonly cause: (NodeCause & { readonly node: NodeId }) | undefined;
  readonly isAboutVotes: boolean;
  /** Returns the width of the time that is left on a node's timer, if that is shown. */
  readonly timerWidthOf: (model: NodeModel) => number | undefined;
}

/** A long label keeps clear of long badges, and of the `annotations`, which leave the usual widths free. */
export function fillPlaces(layout: StageLayout, annotations: readonly Area[], content: PlaceContent): FilledPlaces {
  const { models, wording, cause, isAboutVotes, timerWidthOf } = content;
  const sizes = labelSizes(layout.detail);
  const places = nodePlaces(layout);
  const badges = models.flatMap((model) => badgeArea(layout, model.node.id, badgeText(wording, model)) ?? []);
  const obstacles = [...annotations, ...badges];
  const areas: Area[] = [...badges];
  const nodes = models.map((model): FixedLabels => {
    const { id } = model.node;
    const context = { ...wording, cause: cause?.node === id ? cause : undefined, isAboutVotes, timerWidth: timerWidthOf(model) };
    const lines = (places[id - 1]?.note ?? []).map((line) => narrowed(line, obstacles));
    const note = placeNote(lines, noteItems(context, model), sizes);
    const { x, y } = placeOf(layout, id);
    areas.push(...note);
    return { badge: badgeText(wording, model), note: note.map((item) => ({ ...item, x: item.x - x, y: item.y - y })) };
  });
  const clients = places.flatMap(({ client, secondRequest }, position) => {
    const slots = [client, secondRequest].filter((slot) => slot !== undefined).map((slot) => narrowed(slot, obstacles));
    const requests = content.requests.filter(({ node }) => node === position + 1);
    const drawn = mostImportant(requests, slots.length);
    // The first request counts all that are not drawn.
    const further = requests.reduce((sum, { words }) => sum + words.further, requests.length - drawn.length);
    return drawn.flatMap((request, rank) => {
      const slot = slots[rank];
      return slot === undefined
        ? []
        : { request, place: placeClient(slot, { ...request.words, further: rank === 0 ? further : 0 }, sizes) };
    });
  });
  return { nodes, clients, areas: [...areas, ...clients.map(({ place }) => place)] };
}

/** A wrong result matters most, and any result matters more than a request that waits. */
const IMPORTANCE: Readonly<Record<RequestState, number>> = { stale: 3, lost: 3, delayed: 2, failed: 1, unknown: 1, done: 1, waiting: 0 };

/** Returns the most important requests, and of equals the newest, in their given order. */
function mostImportant(requests: readonly ClientRequest[], count: number): readonly ClientRequest[] {
  const kept = requests
    .toReversed()
    .sort((a, b) => IMPORTANCE[b.state] - IMPORTANCE[a.state])
    .slice(0, count);
  return requests.filter((request) => kept.includes(request));
}
