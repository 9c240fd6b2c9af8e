/** Written by `npm run examples`. Do not edit. */
// biome-ignore format: each picture has one line.
export const SCENARIO_MOMENTS = {
  "calm-election": {"nodes":[{"role":"follower","term":1},{"role":"follower","term":1},{"role":"leader","term":1},{"role":"follower","term":1},{"role":"follower","term":1}],"apart":0},
  "you-are-the-network": {"nodes":[{"role":"candidate","term":1},{"role":"follower","term":0},{"role":"follower","term":0},{"role":"follower","term":0},{"role":"follower","term":0}],"apart":0},
  "split-vote": {"nodes":[{"role":"candidate","term":1},{"role":"candidate","term":1},{"role":"follower","term":0},{"role":"follower","term":0}],"apart":0},
  "leader-crash": {"nodes":[{"role":"follower","term":1},{"role":"follower","term":1},{"role":"down","term":1},{"role":"candidate","term":2},{"role":"follower","term":1}],"apart":0},
  "disruptive-returner": {"nodes":[{"role":"leader","term":1},{"role":"follower","term":1},{"role":"candidate","term":4},{"role":"follower","term":1},{"role":"follower","term":1}],"apart":1},
  "disruptive-returner-prevote": {"nodes":[{"role":"leader","term":1},{"role":"follower","term":1},{"role":"pre-candidate","term":1},{"role":"follower","term":1},{"role":"follower","term":1}],"apart":1},
  "leadership-transfer": {"nodes":[{"role":"follower","term":1},{"role":"leader","term":1},{"role":"candidate","term":2},{"role":"follower","term":1},{"role":"follower","term":1}],"apart":0},
  "paper-figure-4": {"nodes":[{"role":"candidate","term":2},{"role":"candidate","term":1},{"role":"follower","term":0}],"apart":0},
  "paper-figure-5": {"nodes":[{"role":"follower","term":3},{"role":"follower","term":3},{"role":"leader","term":3}],"apart":0},
  "transfer-timeout": {"nodes":[{"role":"follower","term":1},{"role":"leader","term":1},{"role":"down","term":1}],"apart":0},
} as const;
