/** The frames of a feature's screens, and opening dialogs and Present. */

export { AboveStage, OverStage } from '../app/layout/stage-slots.tsx';
export { ScreenAside } from '../app/screens/screen-aside.tsx';
export { NoticeBar } from '../controls/notices/notice-bar.tsx';
export { UpdateOffer } from '../controls/notices/update-offer.tsx';
export { focusContent, reveal } from '../controls/offer-focus.ts';
export { ScreenPage } from '../controls/screens/screen-page.tsx';
export { useIsDesktop } from '../state/layout.ts';
export { closeDialog } from '../state/page-dialogs.ts';
export { present, stopPresenting, toggleFullScreen, useFullScreenRefused } from '../state/presenting.ts';
