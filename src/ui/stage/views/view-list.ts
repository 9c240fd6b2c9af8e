/** The main views of the stage, in the order of the view switch. Features add theirs through `view` and `figures`. */
import type { ComponentType } from 'react';
import { isViewAvailable, VIEW_NAMES, type ViewName } from '#scenario';
import type { ClusterSetup } from '#sim';
import type { Catalogue } from '#view/text';
import { lazy } from '../../controls/loading/lazy.ts';
import type { Feature, FeatureFigure } from '../../feature.ts';
import { features } from '../../installed-features.ts';

interface MainView {
  readonly name: ViewName;
  readonly title: (text: Catalogue) => string;
  /** Absent for the cluster view, which is the ring beside the logs. */
  readonly Body?: ComponentType;
  /** The logs are shown beside this view where there is room. */
  readonly withLogs: boolean;
}

const BUILT_IN: readonly MainView[] = [
  { name: 'cluster', title: ({ views }) => views.cluster, withLogs: true },
  {
    name: 'space-time',
    title: ({ layout }) => layout.tabs['space-time'],
    Body: lazy(async () => (await import('../space-time/space-time.tsx')).SpaceTime),
    withLogs: true,
  },
];

function viewsOf({ id, view }: Feature): readonly MainView[] {
  if (view === undefined) return [];
  const Body = lazy(async () => (await features().fetchScreen(id)).View ?? (() => null));
  return [
    {
      name: view.name,
      title: ({ language }) => view.title[language],
      Body,
      withLogs: view.withLogs,
    },
  ];
}

function figureView({ number, withLogs, load }: FeatureFigure): MainView {
  return {
    name: `figure-${number}`,
    title: ({ views }) => views.figure(number),
    Body: lazy(load),
    withLogs: withLogs === true,
  };
}

const FIGURES = features().all.flatMap(({ figures = [] }) => figures.map(figureView));
const VIEWS = [...BUILT_IN, ...FIGURES, ...features().list.flatMap(viewsOf)].sort(
  (a, b) => VIEW_NAMES.indexOf(a.name) - VIEW_NAMES.indexOf(b.name),
);

export function availableViews(setup: ClusterSetup): readonly MainView[] {
  return VIEWS.filter(({ name }) => isViewAvailable(name, setup));
}

/** Returns the cluster view for `logs`, and for a name that no feature provides. */
export function mainView(name: ViewName): MainView {
  return VIEWS.find((view) => view.name === name) ?? (VIEWS[0] as MainView);
}
