/** Copies text to the clipboard; false where the browser does not allow it. */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  try {
    // Safari allows a write only during the user's gesture, so text that is not ready yet is handed over as a promise.
    if (typeof text !== 'string' && (await copyPending(text))) return true;
    await navigator.clipboard.writeText(await text);
    return true;
  } catch {
    return false;
  }
}

async function copyPending(text: Promise<string>): Promise<boolean> {
  try {
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': text.then((ready) => new Blob([ready], { type: 'text/plain' })) })]);
    return true;
  } catch {
    return false;
  }
}
