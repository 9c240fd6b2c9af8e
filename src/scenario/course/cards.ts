/** What an audience votes with: a card for each choice of a question, in their order. */
export const CARDS = ['A', 'B', 'C', 'D'] as const;
export type Card = (typeof CARDS)[number];
