/** Says what the user's commands do, and what holds before them. It never tells their result, and loads with the page. */
export { commandsText } from './commands-text.ts';
export { announcementOf, comingFirstScene } from './first-commands.ts';
export { type Premise, premisesAt, sharedPremises, stateSentences } from './premises.ts';
export { commandSentences } from './situation.ts';
