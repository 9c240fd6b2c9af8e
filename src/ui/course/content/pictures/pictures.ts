/**
 * The pictures of runs that chapters and slides show. A line `![CAPTION](picture:NAME)` in their text places one.
 * Copies of the lectures hold these names, so a released name is never removed.
 */
import { type CatalogueRule, topicsOfRule } from '#scenario';
import type { Point, PropertyName, Side } from '#sim';
import type { Staging } from '../etcd/stops.ts';

export interface RunPictureSpec {
  /** The id of a file in this folder, a run of the lectures, a preset, a harm run or a rule's scenario. */
  readonly run: string;
  /** The picture shows this rule of the catalogue at its harm, which takes the place of `scene`. */
  readonly rule?: CatalogueRule['id'];
  /** The picture gives away the answer to the question in this rule's story. A pair of pictures in a chapter offers that story. */
  readonly answers?: CatalogueRule['id'];
  /** The English name of the scene. By default the run's first step, before the answer to its question. */
  readonly scene?: string;
  /** The parts and concepts that are left out, as under `hide:`. A picture can also leave out `timers`, `majorities` and `roles`. */
  readonly hide: readonly string[];
  /** In pixels, at `PICTURE_WIDTH`. */
  readonly height: number;
  /** Replaces `PICTURE_WIDTH`. */
  readonly width?: number;
  /** Shows the scene as a chapter's figure does. */
  readonly staging?: Staging;
  /** Replaces what the scene points at. */
  readonly points?: readonly Point[];
  /** The picture is this side of a comparison, at the time of the scene. A rule has its own `versus`. */
  readonly compared?: { readonly versus?: string; readonly side: Side };
  /** Present if the run lacks the rule. */
  readonly harm?: { readonly violates: PropertyName | undefined };
}

/** The width in pixels at which a picture is laid out. It fits a phone, and is enlarged elsewhere. */
export const PICTURE_WIDTH = 360;

type Shape = Pick<RunPictureSpec, 'hide' | 'height' | 'points'>;

const RING: Shape = { hide: ['logs'], height: 240 };
const logs = (nodes: number, ...points: Point[]): Shape => ({
  hide: ['ring'],
  height: 90 + 40 * nodes,
  ...(points.length > 0 && { points }),
});
const figure = (height: number): Shape => ({ hide: ['logs'], height });
const withoutTerms = (shape: Shape): Shape => ({ ...shape, hide: [...shape.hide, 'terms', 'votes'] });
const withoutTallies = (shape: Shape): Shape => ({ ...shape, hide: [...shape.hide, 'commits'], height: shape.height - 30 });
/** Five logs need this height to keep their tally apart from the last row and from the key. */
const roomy = (shape: Shape): Shape => ({ ...shape, height: 320 });
const MEMBERS: Shape = roomy(withoutTallies(logs(5, 'members')));
const FIGURE_8: Shape = { hide: ['ring', 'values', 'commits'], height: 290 };
/** The taller rows keep a struck-out entry apart from the log above it. */
const FIGURE_8_OVERWRITTEN: Shape = { ...FIGURE_8, height: 360 };
const RESTARTED_VOTER: Shape = { ...RING, points: [2, 'votes'] };

const still = (run: string, scene: string, shape: Shape): RunPictureSpec => ({ run, scene, ...shape });

/** The side of a comparison that follows Raft, where the file itself lacks the rule. */
const corrected = (run: string, scene: string, shape: Shape, versus = 'change'): RunPictureSpec => ({
  ...still(run, scene, shape),
  compared: { versus, side: 1 },
});

/** A file that lacks the rule. It opens beside Raft. */
const harmed = (run: string, scene: string, shape: Shape, violates?: PropertyName, versus = 'change'): RunPictureSpec => ({
  ...still(run, scene, shape),
  compared: { versus, side: 0 },
  harm: { violates },
});

/** A file that follows Raft, repeated without the rule. */
const changed = (run: string, scene: string, shape: Shape, versus: string, violates?: PropertyName): RunPictureSpec => ({
  ...still(run, scene, shape),
  compared: { versus, side: 1 },
  harm: { violates },
});

type Pictures = Readonly<Record<string, RunPictureSpec>>;

/** Returns the pictures `with-RULE` and `without-RULE`, which show the two runs of a rule in the catalogue. */
function rulePair(rule: CatalogueRule['id'], shape: Shape, violates?: PropertyName): Pictures {
  const common = { run: `rule-${rule}`, rule, answers: rule, ...shape, hide: [...shape.hide, 'majorities'] };
  return {
    [`with-${rule}`]: { ...common, compared: { side: 0 } },
    [`without-${rule}`]: { ...common, compared: { side: 1 }, harm: { violates } },
  };
}

/** Returns the pair of any rule in the catalogue: the course's if it has one, and otherwise one that shows what its story draws. */
export function picturesOfRule(rule: CatalogueRule): Pictures {
  const pair = rulePair(rule.id, topicsOfRule(rule).includes('logs') ? logs(5) : RING);
  return Object.fromEntries(Object.entries(pair).map(([name, spec]) => [name, COURSE_PICTURES[name] ?? spec]));
}

/** The pictures of the built-in texts. The only pairs that are not from the catalogue are the paper's Figures 8 and 10. */
export const COURSE_PICTURES: Pictures = {
  ...rulePair('heartbeat-timer', RING),
  ...rulePair('majority-suffices', RING),
  ...rulePair('one-vote', RING, 'election-safety'),
  ...rulePair('random-timeouts', RING),
  ...rulePair('conflicts-only', logs(3), 'leader-completeness'),
  ...rulePair('consistency-check', logs(3), 'state-machine-safety'),
  ...rulePair('election-restriction', logs(3, 'votes'), 'leader-completeness'),
  ...rulePair('last-term', logs(3, 'votes'), 'leader-completeness'),
  ...rulePair('saved-vote', RING, 'election-safety'),
  ...rulePair('snapshot-suffix', logs(3), 'leader-completeness'),
  ...rulePair('read-index', RING, 'fresh-reads'),
  silence: still('silence', 'silent', withoutTerms({ hide: ['logs', 'values', 'commits', 'timers', 'majorities', 'roles'], height: 280 })),
  'state-machines': still('paper-figure-1', 'The same log, the same state', figure(300)),
  majority: still('majorities', 'stored', roomy(withoutTerms(logs(5)))),
  sites: still('sites', 'lost', withoutTerms({ hide: ['logs', 'values', 'commits', 'timers', 'majorities', 'roles'], height: 320 })),
  roles: still('paper-figure-4', 'A candidate wins', figure(280)),
  terms: still('paper-figure-5', 'A node can miss a whole term', figure(240)),
  replication: { ...still('majorities', 'stored', roomy(logs(5, { entry: 2 }, 'progress'))), answers: 'commit-majority' },
  'consistency-check': { ...still('consistency-check', 'rejected', logs(3)), answers: 'consistency-check' },
  'old-leader': still('old-leader', 'rejected', RING),
  repair: still('repair', 'matched', logs(3)),
  'earlier-term': still('earlier-term', 'copied', withoutTallies(logs(3))),
  'no-op': still('no-op', 'committed', logs(3)),
  'figure-8c': still('unit-figure-8', '(c) On a majority', FIGURE_8),
  'commit-rule': { ...still('figure-8', 'overwritten', FIGURE_8_OVERWRITTEN), answers: 'own-term-commit' },
  'commit-rule-counted': {
    ...changed('figure-8', 'overwritten', FIGURE_8_OVERWRITTEN, 'change commit-any-term', 'state-machine-safety'),
    answers: 'own-term-commit',
  },
  properties: still('paper-figure-3', 'One command for each index', figure(340)),
  'confirmed-read': still('confirmed-read', 'served', { ...RING, height: 280 }),
  snapshot: still('compaction', 'taken', logs(3)),
  configurations: still('removal', 'stored', withoutTallies(logs(5))),
  'joint-consensus': { ...corrected('unit-direct-switch', 'Two leaders in term 2', MEMBERS, 'brokenRules'), answers: 'joint-consensus' },
  'direct-switch': {
    ...harmed('unit-direct-switch', 'Two leaders in term 2', MEMBERS, 'election-safety', 'brokenRules'),
    answers: 'joint-consensus',
  },
  learners: still('learners', 'joint', logs(5)),
  'find-leader': still('find-leader', 'refused', RING),
  'no-response': still('unit-retry', 'No response', logs(3)),
  duplicate: still('unit-retry', 'The duplicate is skipped', logs(3)),
};

/** Only users' slides still place these pictures. */
const RETIRED_PICTURES: Pictures = {
  fsync: { ...still('unit-disk', 'Written, but not yet safe', figure(390)), answers: 'fsync' },
  heartbeats: corrected('ignore-heartbeats', 'The harm', RING),
  'heartbeats-ignored': harmed('ignore-heartbeats', 'The harm', RING),
  election: corrected('unanimous-election', 'A majority', RING),
  'election-unanimous': harmed('unanimous-election', 'A majority', RING),
  'one-vote': corrected('two-votes', 'The harm', RING),
  'two-votes': harmed('two-votes', 'The harm', RING, 'election-safety'),
  timeouts: still('timeouts', 'later', RING),
  'timeouts-equal': changed('timeouts', 'later', RING, 'electionSpread 0'),
  'late-request': corrected('always-truncate', 'The late request', logs(3, { entry: 2 })),
  'late-request-truncated': harmed('always-truncate', 'The late request', logs(3, { entry: 2 })),
  'log-matching': still('consistency-check', 'repaired', logs(3)),
  'log-matching-broken': changed('consistency-check', 'repaired', logs(3), 'change check-index-only', 'log-matching'),
  restriction: corrected('vote-for-any-log', 'The harm', logs(3, 'votes')),
  'restriction-ignored': harmed('vote-for-any-log', 'The harm', logs(3, 'votes'), 'leader-completeness'),
  'last-term': corrected('longer-log-wins', 'The harm', logs(3, 'votes')),
  'last-term-ignored': harmed('longer-log-wins', 'The harm', logs(3, 'votes'), 'leader-completeness'),
  'saved-vote': corrected('vote-in-memory', 'The harm', RESTARTED_VOTER),
  'forgotten-vote': harmed('vote-in-memory', 'The harm', RESTARTED_VOTER, 'election-safety'),
  'install-snapshot': corrected('snapshot-discards-log', 'The snapshot', logs(3, { entry: 2 })),
  'install-snapshot-discarded': harmed('snapshot-discards-log', 'The snapshot', logs(3, { entry: 2 })),
  'read-index': still('replaced-reader', 'waits', RING),
  'stale-read': changed('replaced-reader', 'waits', RING, 'leaseReads on; brokenRules M23', 'fresh-reads'),
  overlap: still('majorities', 'crashed', withoutTerms(logs(5))),
  'shared-voter': still('unit-overlap', 'The shared node denies its vote', logs(5)),
  'two-cases': still('completeness', 'logs', logs(5)),
  'state-machine-safety': still('completeness', 'applied', logs(5)),
};

export const RUN_PICTURES: Pictures = { ...COURSE_PICTURES, ...RETIRED_PICTURES };

/** The figures of the safety proof, in its order. They are placed like pictures, and their names are also ids in stored progress. */
export const PROOF_IDS = [
  'proof-overlap',
  'proof-election-safety',
  'proof-log-matching',
  'proof-leader-completeness',
  'proof-state-machine-safety',
] as const;
export type ProofId = (typeof PROOF_IDS)[number];

export function isProofId(name: string): name is ProofId {
  return PROOF_IDS.some((id) => id === name);
}

export interface PlacedPicture {
  readonly name: string;
  readonly caption: string;
  /** Set by `"optional"` after a proof's name. A slide then states the claim, and shows the proof only on request. */
  readonly isOptional?: boolean;
}

/** Splits a text at the lines that place a picture. A line with an unknown name stays text. */
export function splitAtPictures(text: string): readonly (string | PlacedPicture)[] {
  const parts: (string | PlacedPicture)[] = [];
  let end = 0;
  for (const match of text.matchAll(/^!\[(.*)\]\(picture:([a-z0-9-]+)( "optional")?\)[ \t]*$/gm)) {
    const [line, caption = '', name = '', optional] = match;
    const isPicture = Object.hasOwn(RUN_PICTURES, name) && optional === undefined;
    if (!isPicture && !isProofId(name)) continue;
    parts.push(text.slice(end, match.index).trim(), { name, caption, ...(optional && { isOptional: true }) });
    end = match.index + line.length;
  }
  return end === 0 ? [text] : [...parts, text.slice(end).trim()].filter((part) => part !== '');
}

/** Separates a text from its pictures, which stand beside it. */
export function takePictures(text: string): { readonly text: string; readonly pictures: readonly PlacedPicture[] } {
  const parts = splitAtPictures(text);
  return {
    text: parts.filter((part) => typeof part === 'string').join('\n\n'),
    pictures: parts.filter((part) => typeof part !== 'string'),
  };
}

/** Returns each picture without a rule, by the name of the picture that shows the same scene with it. */
export function pairsIn(text: string): ReadonlyMap<string, PlacedPicture> {
  const placed = takePictures(text).pictures.map((picture) => ({ picture, spec: RUN_PICTURES[picture.name] }));
  return new Map(
    placed.flatMap(({ picture, spec }) => {
      const first = placed.find((other) => other.spec?.run === spec?.run && other.spec?.scene === spec?.scene);
      return spec?.harm === undefined || first === undefined || first.picture === picture ? [] : [[first.picture.name, picture] as const];
    }),
  );
}
