import { expect, test } from 'vitest';
import { sitePairs } from '#sim';
import { placeAnnotations } from '../stage/annotations.ts';
import { extentOf, heightOf, placeOf, widthOf } from '../stage/index.ts';
import { nodeSpace } from '../stage/node-space.ts';
import { labelSizes } from '../stage/places/label-sizes.ts';
import { placesOf } from '../stage/places/places-of.ts';
import { slotWidth } from '../stage/places/slot.ts';
import { contentAt, SIZES } from '../stage/plan/plan.testkit.ts';
import { planStage } from '../stage/plan/plan-stage.ts';
import { ringLayout } from '../stage/ring.ts';
import { crosses } from '../stage/space.ts';
import { collisions, range } from '../stage/stages.testkit.ts';
import { drawnSites, placeSites } from './site-labels.ts';

const COUNTS = [
  '2 1',
  '1 1 1',
  '3 2',
  '2 2',
  '2 2 1',
  '1 3 1',
  '2 1 1 1',
  '1 1 1 1 1',
  '2 2 2',
  '4 3',
  '3 3 1',
  '2 2 2 1',
  '5 4',
  '3 3 3',
  '2 2 2 2 1',
];
const NAMES = ['us-east-1', 'eu-central-1', 'ap-south-1', 'West', '北京'];

function setupOf(counts) {
  const ids = range(1, 9);
  const sites = counts.split(' ').map((count, position) => ({ name: NAMES[position], nodes: ids.splice(0, Number(count)) }));
  return { sites, roundTrips: { inside: 1_000, between: sitePairs(sites).map(([one, other]) => [one.name, other.name, 160_000]) } };
}

/** The whole cluster, each site cut off, and the first node cut off. */
function partitionsOf({ sites }) {
  const all = sites.flatMap(({ nodes }) => nodes);
  const apart = (nodes) => [nodes, all.filter((id) => !nodes.includes(id))].sort((a, b) => a[0] - b[0]);
  return [[all], ...sites.map(({ nodes }) => apart(nodes)), apart([1])];
}

function* ringsAt(size) {
  for (const setup of COUNTS.map(setupOf)) {
    for (const sides of partitionsOf(setup)) {
      const plan = planStage(contentAt(size, sides));
      const layout = plan.layout ?? ringLayout(sides.flat().length, widthOf(plan.nodes), heightOf(plan.nodes));
      const drawn = drawnSites(setup, layout);
      const request = { sides: [], voters: [], sectors: [], links: [], placeSites: (...spaces) => placeSites(layout, ...spaces, drawn) };
      const about = `${setup.sites.map(({ name, nodes }) => `${name} ${nodes}`).join(' | ')}; sides ${sides.join(' | ')}`;
      const space = nodeSpace(layout);
      if (layout.rows === undefined) yield { about, layout, drawn, space, places: placeAnnotations(layout, space, request).sites };
    }
  }
}

/** Returns the nodes whose client is left with less than its usual width by the labels in `space`. */
function squeezedClients(layout, space) {
  const [before, after] = [nodeSpace(layout), space].map((each) => placesOf(layout, { space: each }));
  const roomOf = (places, node) => Math.min(labelSizes(layout.detail).clientWidth, slotWidth(places.clients(node, 1)[0]));
  return range(1, layout.places.length).filter((node) => roomOf(after, node) < roomOf(before, node) - 1);
}

test.each(Object.entries(SIZES))(
  'on the stage of a %s, every name has a place at its own site, and no label covers another',
  (stage, size) => {
    const problems = [...ringsAt(size)].flatMap(({ about, layout, drawn, space, places }) => {
      const labels = [...places.names, ...places.trips];
      const isWithin = (area, { nodes }, margin) =>
        nodes.some((id, i) =>
          crosses(area, { from: placeOf(layout, id), to: placeOf(layout, nodes[i + 1] ?? id) }, extentOf(layout, id) + margin),
        );
      const isMisplaced = (area, position) =>
        drawn.parts.some((part, each) => (each === position ? !isWithin(area, part, 40) : isWithin(area, part, -1)));
      return [
        ...places.names.flatMap((area, position) =>
          area === undefined || isMisplaced(area, position) ? `name ${position} is ${area ? 'misplaced' : 'missing'}` : [],
        ),
        // A low band with several sites keeps its names rather than all of its round trips.
        ...(places.trips.includes(undefined) && (stage === 'laptop' || layout.bands.length === 1) ? ['a round trip is missing'] : []),
        ...collisions(layout, labels.filter(Boolean)),
        ...squeezedClients(layout, space).map((node) => `the client of node ${node} has lost its room`),
      ].map((problem) => `${about}: ${problem}`);
    });
    expect(problems).toEqual([]);
  },
);
