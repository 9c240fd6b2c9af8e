/** What tells which event comes from which: fetched when somebody first asks. */
export { extendCausality, future, past } from '#view/frame';
