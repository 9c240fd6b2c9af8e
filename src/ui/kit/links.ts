/** Making links to a step or a lesson, and handing them to others. */
export { copyText } from '../files/share/copy.ts';
export { DocumentDialog } from '../files/share/document-dialog.tsx';
export { embedHtml } from '../files/share/embed-html.ts';
export { QrCode } from '../files/share/lazy-qr.ts';
export { lessonAddress } from '../files/share/lesson-address.ts';
export { LocalAddress } from '../files/share/local-address.tsx';
export { LongLinkWarning } from '../files/share/long-link-warning.tsx';
export { addressOf, LONG_LINK, momentAddress } from '../files/share/moment.ts';
export { usePrintedPage } from '../files/share/printed-page.ts';
