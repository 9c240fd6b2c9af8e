import { attempt, attemptNow } from '#session';

/** Milliseconds that the clipboard may take to answer. */
const TIMEOUT = 3_000;

/** Copies text to the clipboard. Returns false if the browser does not allow it or does not answer. */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  const clipboard = attemptNow(() => navigator.clipboard);
  if (clipboard === undefined) return (await attempt(async () => copyByCommand(await text), TIMEOUT)) === true;
  const write = async () => {
    if (typeof text === 'string' || !(await copyPending(clipboard, text))) await clipboard.writeText(await text);
    return true;
  };
  return (await attempt(write, TIMEOUT)) === true;
}

/** Safari allows a write only during the user's gesture, so text that is not ready yet is handed over as a promise. */
async function copyPending(clipboard: Clipboard, text: Promise<string>): Promise<boolean> {
  try {
    await clipboard.write([new ClipboardItem({ 'text/plain': text.then((ready) => new Blob([ready], { type: 'text/plain' })) })]);
    return true;
  } catch {
    return false;
  }
}

/** Pages on plain http have no Clipboard API, but the older copy command works shortly after a click or a key. */
function copyByCommand(text: string): boolean {
  let isWritten = false;
  const write = (event: ClipboardEvent) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
    isWritten = event.clipboardData !== null;
  };
  document.addEventListener('copy', write, true);
  try {
    return document.execCommand('copy') && isWritten;
  } finally {
    document.removeEventListener('copy', write, true);
  }
}
