/** The inspector and the small tools, which load together when the first of them opens. */

export { ScenesPanel } from '../playback/narration/scenes/scenes-panel.tsx';
export { ClientPanel } from './inspector/client-panel.tsx';
export { ClusterPanel } from './inspector/cluster-panel.tsx';
export { DetailsPanel } from './inspector/details-panel.tsx';
export { EventsPanel } from './inspector/events-panel.tsx';
export { LegendPanel } from './legend-panel.tsx';
export { GroupsPanel } from './network/groups-panel.tsx';
export { InboxPanel } from './network/inbox-panel.tsx';
export { ChangeSwitches } from './rulebook/change-switches.tsx';
export { TextPanel } from './text-view/text-panel.tsx';
export { TimePanel } from './time/time-panel.tsx';
