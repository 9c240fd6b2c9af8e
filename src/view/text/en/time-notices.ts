/** English: what is said once about searches through time, breakpoints and bookmarks. */
import type { MessageNamer } from '../message-names.ts';
import { breakpointName } from './breakpoints.ts';
import { looked } from './time.ts';

export const TIME_NOTICES_EN = {
  'not-within': {
    text: (name: string) => `No ${looked(name)} within 60 s of virtual time.`,
    wayOn: 'Step again to search further, or change something first.',
  },
  breakpoint: {
    text: (written: string, nameOf: MessageNamer) => `Breakpoint: ${breakpointName(written, nameOf)}.`,
    wayOn: 'Press Play to continue.',
  },
  'limit-breakpoints': { text: (most: string) => `There are already ${most} breakpoints.`, wayOn: 'Remove one first.' },
  'limit-bookmarks': { text: (most: string) => `There are already ${most} bookmarks.`, wayOn: 'Remove one first.' },
  'link.left-out': {
    text: () => 'Some breakpoints, bookmarks or view settings of this link cannot be read, or its title is too long.',
    wayOn: 'They were skipped; the run itself is complete.',
  },
  'link.bad-step': { text: () => 'The step in this link is invalid.', wayOn: 'The run is complete, and opens at its start.' },
  forked: {
    text: (step: string) => `Forked at step ${step}: later actions were dropped.`,
    wayOn: 'Press Play to see the new branch. Undo restores the old one; it is also listed under Breakpoints and branches.',
  },
  'nothing-to-fork': {
    text: (step: string) => `There are no actions after step ${step}, so there is nothing to drop.`,
    wayOn: 'Any change here starts a new branch; the old one is kept.',
  },
  'not-before': { text: (name: string) => `No ${looked(name)} before this step.`, wayOn: 'The position is unchanged.' },
};
