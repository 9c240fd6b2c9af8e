/** The reader's language and message names, for code outside components. */
export { currentCatalogue, languageOfAddress } from '../language/language.ts';
export { namingParameter } from '../language/message-naming.ts';
