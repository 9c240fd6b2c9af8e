import { createContext } from 'react';

/** True if the timeline and the commands stand under the picture. Without them, as in an embed, the narration has Undo and Next scene. */
export const HasTransport = createContext(false);
