/** The frames of a feature's screens and of its section under Learn, and opening dialogs and Present. */

export { ScreenAside } from '../app/screens/screen-aside.tsx';
export { NoticeBar } from '../controls/notices/notice-bar.tsx';
export { UpdateOffer } from '../controls/notices/update-offer.tsx';
export { focusContent } from '../controls/offer-focus.ts';
export { ScreenPage } from '../controls/screens/screen-page.tsx';
export { CourseCard, CourseList } from '../course/lesson/course-list.tsx';
export { closeDialog, openDialog } from '../state/page-dialogs.ts';
export { present, stopPresenting, toggleFullScreen, useFullScreenRefused } from '../state/presenting.ts';
