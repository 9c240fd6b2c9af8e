/** Free play on a slide: its commands, and the way back. */

export { CommandBar } from '../commands/command-bar.tsx';
export { BackToSlideButton } from '../free-play/back-button.tsx';
export { ModeSwitch } from '../free-play/manual-controls.tsx';
export { RunControls } from '../free-play/run-controls.tsx';
export { ShowLogsButton } from '../free-play/show-logs.tsx';
export { continuesFreePlay } from '../lesson/continued-free-play.ts';
export { freePlayStart, useIsFreePlay, useSlide } from '../state/free-play.ts';
export { useIsOwnRun } from '../state/open-lesson.ts';
export { ReplacedNotice } from '../story/replaced-notice.tsx';
export { Scrubber } from '../timeline/scrubber.tsx';
