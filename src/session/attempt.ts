/** Guards for browser APIs, any of which may be absent, throw, reject or never answer. */

/** Returns the result of `call`, or undefined if it throws, rejects or takes longer than `timeout` milliseconds. */
export async function attempt<T>(call: () => T | Promise<T>, timeout: number): Promise<T | undefined> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), timeout);
  });
  try {
    return await Promise.race([call(), late]);
  } catch {
    return undefined;
  } finally {
    clearTimeout(timer);
  }
}

/** Returns the result of `call`, or undefined if it throws. Where site data is blocked, even reading `window.localStorage` throws. */
export function attemptNow<T>(call: () => T): T | undefined {
  try {
    return call();
  } catch {
    return undefined;
  }
}
