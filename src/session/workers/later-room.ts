/** A room whose code is fetched when somebody first needs a machine: the first picture needs none. */
import type { MachineRoom, Trouble } from './machines.ts';

/** Where the code cannot be fetched, there are no machines: `bringUp` and `trouble` say so. */
export function laterRoom(open: () => Promise<MachineRoom>): MachineRoom {
  let room: MachineRoom | undefined;
  let opening: Promise<MachineRoom | undefined> | undefined;
  let disposed = false;
  let isMissing = false;
  const opened = () => {
    opening ??= open().then(
      (made) => {
        if (disposed) made.dispose();
        room = made;
        return made;
      },
      () => {
        isMissing = true;
        return undefined;
      },
    );
    return opening;
  };
  return {
    storage: () => room?.storage() ?? 'indexeddb',
    trouble: (): Trouble | undefined => (isMissing ? 'machine-lost' : room?.trouble()),
    bringUp: async (...machine) => (await opened())?.bringUp(...machine),
    inspect: async (...machine) => (await opened())?.inspect(...machine),
    dispose: () => {
      disposed = true;
      room?.dispose();
    },
  };
}
