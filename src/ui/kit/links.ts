/** Making links to a step or a lesson, and handing them to others. */
export { copyText } from '../share/copy.ts';
export { embedHtml } from '../share/embed-html.ts';
export { QrCode } from '../share/lazy-qr.ts';
export { lessonAddress } from '../share/lesson-address.ts';
export { LocalAddress } from '../share/local-address.tsx';
export { LongLinkWarning } from '../share/long-link-warning.tsx';
export { addressOf, LONG_LINK, momentAddress } from '../share/moment.ts';
export { usePrintedPage } from '../share/printed-page.ts';
