/** The user's custom format of lab log lines. */
import { PLAIN_TEXT, preference } from '#page/storage.ts';

const KEY = 'flotilla/line-format';

const format = preference(KEY, PLAIN_TEXT, '');

export const lineFormat: () => string = format.get;
export const setLineFormat: (written: string) => void = format.set;
