/**
 * Which message names the page shows: the paper's, unless the user has chosen etcd's. The choice is remembered. `?names=` in the address
 * overrides it for one visit and is not remembered.
 */

import { pageParameter } from '#page/address.ts';
import { oneOf, preference } from '#page/storage.ts';
import { MESSAGE_NAMINGS, type MessageNaming } from '#view/text';

const KEY = 'flotilla/message-names';

const messageNaming = preference(KEY, oneOf(MESSAGE_NAMINGS), 'paper', namingOfAddress());

export const useMessageNaming: () => MessageNaming = messageNaming.use;
export const setMessageNaming: (naming: MessageNaming) => void = messageNaming.set;

/** Returns the address parameter that carries the current names to another window; empty for the default. */
export function namingParameter(): { readonly names?: MessageNaming } {
  const naming = messageNaming.get();
  return naming === 'paper' ? {} : { names: naming };
}

function namingOfAddress(): MessageNaming | undefined {
  const asked = pageParameter('names');
  return MESSAGE_NAMINGS.find((naming) => naming === asked);
}
