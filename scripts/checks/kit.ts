/** The modules of `#ui` that features may import: the manual's supported imports, and the kit. All else is private to the page. */

/** Listed under "Supported imports" in docs/contributing.md. They stay as they are between releases. */
const SUPPORTED = [
  'feature.ts',
  'session-context.tsx',
  'feature-text.ts',
  'kit/run.ts',
  'along-run.ts',
  'tabs.ts',
  'current-view.ts',
  'controls/button.tsx',
  'controls/icon.tsx',
  'controls/dialog.tsx',
  'controls/use-box.ts',
];

/** Controls and services that know nothing of the laboratory's layout. */
const SHARED = [
  'controls/etcd-only.tsx',
  'controls/screen-matrix.ts',
  'controls/second-click.ts',
  'controls/manual-link.tsx',
  'controls/menu.tsx',
  'controls/number-input.tsx',
  'controls/segmented.tsx',
  'controls/slide-frame.tsx',
  'controls/editor/code-editor.tsx',
  'controls/editor/omitted-options.tsx',
  'controls/editor/raft-editor.tsx',
  'installed-features.ts',
  'controls/loading/lazy.ts',
  'state/run-state.ts',
  'controls/notices/announcer.tsx',
];

/** The interfaces to the laboratory. Each exports only the names that features use. */
const INTERFACES = [
  'kit/app.ts',
  'kit/decision.ts',
  'kit/disk.ts',
  'kit/editing.ts',
  'kit/files.ts',
  'kit/free-play.ts',
  'kit/keyboard.ts',
  'kit/language.ts',
  'kit/lesson.ts',
  'kit/links.ts',
  'kit/pages.ts',
  'kit/pictures.ts',
  'kit/recording.ts',
  'kit/ring.ts',
  'kit/rules.ts',
  'kit/run-to-lesson.ts',
  'kit/screens.ts',
  'kit/search.ts',
  'kit/shapes.ts',
  'kit/slides.ts',
  'kit/stage.tsx',
  'kit/stored-work.ts',
  'kit/unit.ts',
];

export const KIT_IMPORTS: readonly string[] = [...SUPPORTED, ...SHARED, ...INTERFACES].map((path) => `#ui/${path}`);
