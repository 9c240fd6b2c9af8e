import { PLAIN_TEXT, tabValue } from '#page/storage.ts';

const KEY = 'flotilla/scenario-text';

/** The scenario file that the user has typed or opened in the editor, as it is. It outlasts the dialog and a reload. */
export const ownText = tabValue(KEY, PLAIN_TEXT, '');
