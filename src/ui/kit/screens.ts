/** The frames of a feature's screens and of its section under Learn, and opening dialogs and Present. */

export { focusContent } from '../controls/offer-focus.ts';
export { CourseCard, CourseList } from '../lesson/course-list.tsx';
export { ScreenAside } from '../screens/screen-aside.tsx';
export { ScreenPage } from '../screens/screen-page.tsx';
export { closeDialog, openDialog } from '../state/page-dialogs.ts';
export { present, stopPresenting, toggleFullScreen, useFullScreenRefused } from '../state/presenting.ts';
export { UpdateOffer } from '../text/update-offer.tsx';
