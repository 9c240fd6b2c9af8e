/**
 * Which message names the page shows: the paper's, unless the user has chosen etcd's. The choice is remembered. `?names=` in the address
 * overrides it for one visit and is not remembered.
 */

import { create } from 'zustand';
import { pageParameter } from '#page/address.ts';
import { MESSAGE_NAMINGS, type MessageNaming } from '#view/text';

const KEY = 'flotilla/message-names';

const store = create<{ readonly naming: MessageNaming }>(() => ({ naming: namingOfAddress() ?? remembered() }));

export function useMessageNaming(): MessageNaming {
  return store((state) => state.naming);
}

export function setMessageNaming(naming: MessageNaming): void {
  store.setState({ naming });
  try {
    localStorage.setItem(KEY, naming);
  } catch {
    // Without storage, as in embeds, the choice lasts until the page is closed.
  }
}

/** Returns the address parameter that carries the current names to another window; empty for the default. */
export function namingParameter(): { readonly names?: MessageNaming } {
  const { naming } = store.getState();
  return naming === 'paper' ? {} : { names: naming };
}

function namingOfAddress(): MessageNaming | undefined {
  const asked = pageParameter('names');
  return MESSAGE_NAMINGS.find((naming) => naming === asked);
}

function remembered(): MessageNaming {
  try {
    const value = localStorage.getItem(KEY);
    return MESSAGE_NAMINGS.find((naming) => naming === value) ?? 'paper';
  } catch {
    return 'paper';
  }
}
