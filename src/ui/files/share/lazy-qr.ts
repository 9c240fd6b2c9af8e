/** The QR code, whose library is loaded when the first one is shown. */
import { lazy } from '../../controls/loading/lazy.ts';

export const QrCode = lazy(async () => (await import('./qr.tsx')).QrCode);
