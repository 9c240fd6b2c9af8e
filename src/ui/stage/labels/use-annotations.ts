/** Words and places of the labels that change rarely: partition badges, joint configurations, sectors, the client, and link signs. */

import { useMemo } from 'react';
import type { ClientCall, Frame } from '#sim';
import { commandText } from '#view/log';
import { badgeText, configurationOf, linkSigns, type PartitionGroup } from '#view/network';
import type { AnnotationRequest, Annotations, Space, StageLayout, VoterSet, Wall } from '#view/stage';
import {
  codeWidth,
  jointVoters,
  linkPairs,
  nodeSpace,
  OUTLINE_PADDING,
  PLATE_HEIGHT,
  placeAnnotations,
  requestState,
  textWidth,
  upToDateCounts,
} from '#view/stage';
import { marksOf } from '#view/step';
import type { Catalogue, FirstPageCatalogue } from '#view/text';
import { useFirstPageText, useSetup, useTextIfLoaded } from '../../session-context.tsx';
import { useIsAsking } from '../../state/open-lesson.ts';
import { useMarks } from '../../state/step.ts';
import { useClientRoute } from './client-route.ts';

/** The wordings of a label, longest first. */
type Wordings = readonly string[];

export interface Annotated {
  /** Holds the nodes and the annotations. */
  readonly space: Space;
  readonly places: Annotations;
  readonly voterSets: readonly VoterSet[];
  readonly sides: readonly Wordings[];
  readonly voters: readonly Wordings[];
  readonly sectors: readonly Wordings[];
  /** The empty wording stands for the client's icon. */
  readonly client: Wordings;
  /** The state of the requests on the client's plate, if they all have the same. */
  readonly clientState: string | undefined;
}

/** Pixels that a plate adds to its text. A badge also holds the letter of its side. */
const PADDING = { plate: 16, badge: 36 };

export interface Partition {
  readonly groups: readonly PartitionGroup[];
  readonly walls: readonly Wall[];
}

export function useAnnotations(frame: Frame, layout: StageLayout, { groups, walls }: Partition): Annotated {
  const text = useFirstPageText();
  const { ring } = text;
  const route = useClientRoute();
  const calls = marksOf(useMarks(), 'request').map(({ call }) => call);
  // A partition's texts load after the first picture, which must not wait for them.
  const fullText = useTextIfLoaded();
  // A badge says who can commit, which may be the answer to a lesson's question.
  const hasBadges = !useIsAsking() && !layout.isInset;
  const links = useSignedLinks(frame, layout);
  const full = (wordings: Wordings): Wordings => (layout.isInset ? [] : wordings);
  const widths = (wordings: Wordings, padding: number) =>
    wordings.map((each) => (each === '' ? PLATE_HEIGHT : textWidth(each, 12) + padding));

  const parts = fullText !== undefined && groups.length > 1 ? groups : [];
  const sides = parts.map((group) => (hasBadges && fullText !== undefined ? sideWordings(fullText, group) : []));
  const voterSets = frame.nodes.length === 0 ? [] : jointVoters(configurationOf(frame));
  // On a small stage, the longest wording would take the room of the partition's badges.
  const voters = voterSets.map(({ name, voters: ids }) =>
    full(
      [ring.voters[name].long(ids), ring.voters[name].short(ids), ring.voters[name].name].slice(layout.terse && parts.length > 0 ? 1 : 0),
    ),
  );
  const upToDate = upToDateCounts(frame, layout.sectors);
  const sectorsAt = (counts: readonly number[]) => layout.sectors.map((sector, i) => full(sectorWordings(text, sector, counts[i] ?? 0)));
  const client = route
    ? [...full([route.name, text.screen.client.title]), '']
    : clientWordings(text, calls, layout.isInset === true && layout.detail !== 'medium');
  const request: Omit<AnnotationRequest, 'walls' | 'links'> = {
    sides: parts.map(({ nodes }, i) => ({ nodes, widths: widths(sides[i] ?? [], PADDING.badge) })),
    voters: voterSets.map(({ voters: nodes }, i) => ({ nodes, widths: widths(voters[i] ?? [], PADDING.plate) })),
    // A sector gets room for its longest words, so that they stay in place while followers catch up.
    sectors: sectorsAt(layout.sectors.map(({ nodes }) => nodes.length - 1)).map((each) => widths(each, codeWidth('0', 12))),
    client:
      client.length === 0
        ? undefined
        : { nodes: route?.attempts.map(({ node }) => node) ?? [], widths: widths(client, PADDING.plate), hasLines: route !== undefined },
  };
  const key = JSON.stringify(request);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key holds the request.
  const { space, places } = useMemo(() => {
    const space = nodeSpace(layout, voterSets.length > 0 && !layout.isInset ? OUTLINE_PADDING.new : 0);
    return { space, places: placeAnnotations(layout, space, { ...request, walls, links }) };
  }, [key, layout, walls, links]);
  const states = route ? [] : calls.map(requestState);
  const clientState = states.every((state) => state === states[0]) ? states[0] : undefined;
  return { space, places, clientState, voterSets, sides, voters, sectors: sectorsAt(upToDate), client };
}

/** The client appears with its first request, and then shows the state of its latest ones. */
function clientWordings(text: FirstPageCatalogue, calls: readonly ClientCall[], isInset: boolean): Wordings {
  const { states, requests } = text.stage.client;
  const shown = calls.map((call) => `${commandText(text, call.op)} ${states[requestState(call)]}`);
  if (shown.length === 0) return [];
  // Where only one request fits, one that still waits matters more than one that is done.
  const main = shown.at(calls.findLastIndex(({ status }) => status === 'pending')) ?? '';
  return isInset ? [''] : [requests(shown.join(' · ')), shown.join(' · '), main, ''];
}

function sideWordings({ network }: Catalogue, group: PartitionGroup): Wordings {
  const { long, short } = badgeText(network, group);
  return [long, short];
}

function sectorWordings(
  { stage, ring }: FirstPageCatalogue,
  { nodes, class: name }: StageLayout['sectors'][number],
  upToDate: number,
): Wordings {
  const isCatchingUp = name === 'in-step' && upToDate < nodes.length;
  return [
    isCatchingUp ? ring.following(nodes.length, upToDate) : stage.many.sector(nodes.length, name),
    stage.many.sectorShort(nodes.length),
  ];
}

/** The links that have signs. A large cluster draws no links. */
function useSignedLinks({ nodes: { length: count }, links }: Frame, layout: StageLayout): AnnotationRequest['links'] {
  const setup = useSetup();
  const hasLinks = layout.sectors.length === 0;
  return useMemo(() => {
    const changed = hasLinks ? linkPairs(count, links).filter((pair) => pair.changed) : [];
    return changed.map((pair) => ({ ...pair, signs: linkSigns(links, setup, pair.a, pair.b).length })).filter(({ signs }) => signs > 0);
  }, [hasLinks, count, links, setup]);
}
