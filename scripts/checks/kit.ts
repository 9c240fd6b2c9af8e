/** The modules of `#ui` that features may import: the manual's supported imports, and the kit. All else is private to the page. */

/** Listed under "Supported imports" in docs/contributing.md. They stay as they are between releases. */
const SUPPORTED = ['feature.ts', 'session-context.tsx', 'feature-text.ts', 'along-run.ts', 'tabs.ts', 'current-view.ts'];

/** Controls, and the services that screens share. */
const KIT_FOLDERS = ['controls', 'editor', 'files', 'language', 'loading', 'picture', 'recording', 'screens', 'share', 'state', 'styles'];

/** The parts of the laboratory that a feature may show or drive. */
const KIT_PARTS = [
  'inspector/events-panel.tsx',
  'installed-features.ts',
  'keys/shortcut-listener.ts',
  'keys/text-field.ts',
  'layout/workspace.tsx',
  'lesson/course-run.ts',
  'lesson/learn-screen.module.css',
  'lesson/mark.ts',
  'lesson/open-source.ts',
  'lesson/progress.ts',
  'lesson/titles.ts',
  'log/columns.ts',
  'main-view/view-switch.tsx',
  'overlays/overlays.tsx',
  'shell.tsx',
  'space-time/options.ts',
  'space-time/space-time.tsx',
  'space-time/use-plan.ts',
  'stage/flight/flight-shape.ts',
  'stage/labels/client-route.ts',
  'stage/node/node-shape.tsx',
  'stage/zoom/inside.ts',
  'story/preset-beats.ts',
  'story/use-narration.ts',
  'text-view/text-panel.tsx',
  'text/announcer.tsx',
  'timeline/scrubber-marks.ts',
  'views/slide-stage.tsx',
];

export const KIT_IMPORTS: readonly string[] = [...SUPPORTED, ...KIT_FOLDERS.map((folder) => `${folder}/`), ...KIT_PARTS].map(
  (path) => `#ui/${path}`,
);
