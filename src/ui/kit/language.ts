/** The reader's language and message names, for code outside components. */
export { currentCatalogue, languageOfAddress } from '../state/language/language.ts';
export { namingParameter } from '../state/language/message-naming.ts';
