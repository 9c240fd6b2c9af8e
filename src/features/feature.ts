/** What the page knows of a feature before anybody opens it: `about.ts` of its folder. All else is fetched with its panel. */

import type { ViewName } from '#scenario';

/** By language. */
export interface Label {
  readonly en: string;
  readonly zh: string;
}

export interface FeatureView {
  readonly name: ViewName;
  readonly title: Label;
  /** A path in a square of 20. */
  readonly icon: string;
  /** The logs are shown beside the view where there is room. */
  readonly withLogs: boolean;
}

export interface Feature<Id extends string = string> {
  /** The name of its folder, and of its panel in addresses (`?tab=`). */
  readonly id: Id;
  readonly title: Label;
  /** A path in a square of 20. */
  readonly icon: string;
  /** Where its panel stands: left for acting and for what happened, right for state. */
  readonly dock: 'left' | 'right';
  /** Things are selected in its panel, so details do not come to the front of it. */
  readonly selects?: true;
  /** A cluster option: runs that have it draw the screen's `OnStage` over the ring. */
  readonly option?: string;
  /** A button that leads to it from where values are written. */
  readonly forClients?: Label;
  /** It opens files from outside: a button beside the scenarios. Its screen has `takeFiles`. */
  readonly opensFiles?: Label;
  /** A main view of the stage, drawn by the screen's `View`. */
  readonly view?: FeatureView;
  /** A button on the first screen. It opens the named preset, or else the feature's panel. */
  readonly entry?: { readonly title: Label; readonly preset?: string };
  /** Its screen has a `Picture`: what there is to see in it. */
  readonly picture?: Label;
}
