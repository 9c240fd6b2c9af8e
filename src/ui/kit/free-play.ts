/** Free play on a slide: its commands, and the way back. */

export { hasShownOutcome } from '../actions/time/shown-outcome.ts';
export { UncoverButton } from '../compare/uncover-button.tsx';
export { showLesson } from '../course/lesson/continued-free-play.ts';
export { CommandBar } from '../playback/commands/command-bar.tsx';
export { CompareButton } from '../playback/commands/compare-button.tsx';
export { BackToSlideButton } from '../playback/free-play/back-button.tsx';
export { ModeSwitch, useIsManual } from '../playback/free-play/manual-controls.tsx';
export { RunControls } from '../playback/free-play/run-controls.tsx';
export { ShowLogsButton } from '../playback/free-play/show-logs.tsx';
export { ReplacedNotice } from '../playback/narration/replaced-notice.tsx';
export { Scrubber } from '../playback/timeline/scrubber.tsx';
export { freePlayStart, useIsFreePlay, useSlide } from '../state/commands/free-play.ts';
export { useIsOwnRun } from '../state/open-lesson.ts';
