const LIST = String.raw`\d+(?:(?:, | and )\d+)*`;

/** Sources of regular expressions for the ways in which an English sentence names nodes and log entries. */
export const MENTIONS_EN = {
  node: String.raw`\b[Nn]odes ${LIST}|\b[Nn]ode \d+`,
  entry: String.raw`\b[Ee]ntries (?:up to \d+|\d+ to \d+|${LIST})|\b[Ee]ntry \d+`,
  range: ' to ',
} as const;
