/** The chunk for links that hold a whole run, or bookmarks with notes. */
export { inflate } from '#scenario';
