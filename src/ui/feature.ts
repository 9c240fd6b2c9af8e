/** What a feature gives the page: a description that is always loaded (`about.ts`), and a screen that is fetched on demand. */

import type { ComponentType } from 'react';
import type { Input, Source } from '#input';
import type { ViewName } from '#scenario';
import type { StageLayout } from '#view/stage';
import type { TakeProps } from './files/take.tsx';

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

export interface FeatureScreen {
  readonly name: string;
  readonly load: () => Promise<ComponentType>;
}

export interface DialogProps {
  readonly onClose: () => void;
  /** The section of the dialog that was asked for. */
  readonly part: string | undefined;
}

/** A feature that needs no panel. */
export interface ScreenFeature {
  /** The name of its folder. */
  readonly id: string;
  readonly screens?: readonly FeatureScreen[];
  /** A dialog that `openDialog` opens by this name. */
  readonly dialog?: { readonly name: string; readonly load: () => Promise<ComponentType<DialogProps>> };
  /** Replaces the whole page if the address has one of these page parameters. */
  readonly app?: { readonly parameters: readonly string[]; readonly load: () => Promise<ComponentType> };
}

/** A feature with a panel. */
export interface Feature<Id extends string = string> extends ScreenFeature {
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
  /** A cluster option: opening a run that has it opens the panel. */
  readonly opensFor?: 'code';
  /** Its screen has a `CourseSection`. */
  readonly inCourse?: true;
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

/** What `ui/index.tsx` of a feature gives. */
export interface Screen {
  readonly Panel: ComponentType;
  /** Buttons that save its view as a picture. */
  readonly Picture?: ComponentType<TakeProps>;
  /** Its exercises, as a section of the course's list. */
  readonly CourseSection?: ComponentType<{ readonly onClose: () => void }>;
  /** The rules of the paper's algorithm, shown in place of the rulebook. */
  readonly Rules?: ComponentType;
  /** The feature's main view. It fills the stage. */
  readonly View?: ComponentType;
  /** The inside of a node in words, for the text view. */
  readonly Told?: ComponentType<{ readonly number: number }>;
  /** Stands over the stage in clusters that the feature is about. */
  readonly Bar?: ComponentType;
  /** Over the picture of clusters that have the feature's option. */
  readonly OnStage?: ComponentType<{ readonly layout: StageLayout }>;
  /**
   * Opens dropped or picked files. Returns false if they are not for this feature. `input` is the expansion of `sources`, for deciding
   * that; its files stop working when the dialog or message closes, so longer work opens `sources` again.
   */
  readonly takeFiles?: (sources: readonly Source[], input: Input) => Promise<boolean>;
}

/** The component in `ui/page.ts` of a feature without a panel. The caller and the feature agree on the type of `request`. */
export type FeaturePage = ComponentType<{ readonly request: never }>;
