/** The characters of a query that are searched. Correcting a misspelled word takes memory in the square of its length. */
export const MAX_QUERY_LENGTH = 200;
