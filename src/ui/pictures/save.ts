import { create } from 'zustand';
import { reportRefusal } from '#session';

/** Whether the browser refused the last download. */
export const useDownloadRefused = create<boolean>(() => false);

/** Starts the download of a file. If the browser refuses, a notice says so. */
export function save(name: string, content: string | Blob, type = 'text/plain'): void {
  try {
    const address = URL.createObjectURL(typeof content === 'string' ? new Blob([content], { type }) : content);
    const link = document.createElement('a');
    link.href = address;
    link.download = name;
    link.click();
    // The browser has taken hold of the blob once the click is over.
    setTimeout(() => URL.revokeObjectURL(address), 0);
    useDownloadRefused.setState(false, true);
  } catch {
    useDownloadRefused.setState(true, true);
    reportRefusal('no-downloads');
  }
}
