/** Puts claims into words. This folder is the only part of the narrator's path from frames to words that sees a catalogue. */
import { siteOf } from '#sim';
import { lettersOf } from '../../drawing/index.ts';
import { onOneLine, writeName } from '../../log/cell-text.ts';
import { linkName } from '../../step/command-label.ts';
import { writeIn } from '../../step/entry-names.ts';
import { requestLabel } from '../../step/request-label.ts';
import type { NarratedRun } from '../../step/run.ts';
import type { Way } from '../../summary/facts.ts';
import type { Catalogue, NarratorText } from '../../text/catalogue.ts';
import { NARRATOR_EN } from '../../text/en/narrator/narrator.ts';
import { type Sentence, sentenceOf, withReferences } from '../../text/references.ts';
import type { Ruler } from '../choose/choose.ts';
import type { Claim } from '../claims/claim.ts';
import type { Request } from '../claims/requests.ts';
import type { Names } from '../claims/wording.ts';
import { isQuoted, quotedSentence } from './quoted.ts';

/** Its strings carry the tags of their references, until `sentenceOf` reads them. */
export class Words implements Ruler {
  readonly own: NarratorText;
  readonly #run: NarratedRun;
  readonly #text: Catalogue;
  readonly #names: Names;

  constructor(run: NarratedRun, catalogue: Catalogue) {
    const text = withReferences(catalogue);
    this.#run = run;
    this.#text = text;
    this.own = text.narrator ?? NARRATOR_EN;
    this.#names = {
      request: ({ kind, which }) =>
        which === undefined ? this.#requestName({ kind }) : this.own.which(this.#requestName({ kind }), which),
      op: (op) => this.#requestName({ kind: { type: 'write', op } }),
      write: (entry) => writeIn(entry, text),
      message: text.messageName,
      property: (property) => text.screen.property[property],
      fault: (state) => text.trouble.word[state],
      links: linksOf,
      site: (node) => siteOf(run.setup(), node)?.name,
      clause: (claim) => this.#clause(claim),
    };
  }

  /** Joins the claims into one sentence. */
  headline(claims: readonly Claim[]): Sentence {
    const [first, second] = claims;
    if (first !== undefined && second === undefined) return this.sentences(claims);
    return sentenceOf(this.#text.summary.headline.sentence(claims.map((claim) => this.#clause(claim))));
  }

  /** Gives each claim a sentence of its own. */
  sentences(claims: readonly Claim[]): Sentence {
    return sentenceOf(this.#sentences(claims));
  }

  /** Returns undefined if there are no claims. */
  plain(claims: readonly Claim[]): string | undefined {
    return claims.length === 0 ? undefined : this.sentences(claims).text;
  }

  letters(claims: readonly Claim[]): number {
    const all = claims.map((claim) => this.#sentence(claim));
    return all.includes(undefined) ? Number.POSITIVE_INFINITY : lettersOf(sentenceOf(this.#text.screen.sentences(all as string[])).text);
  }

  label(subject: Request | keyof NarratorText['label']): string {
    if (typeof subject === 'string') return this.own.label[subject];
    const label = requestLabel(subject, this.#text);
    return subject.which === undefined ? label : this.own.whichLabel(label, subject.which);
  }

  #sentences(claims: readonly Claim[]): string {
    return this.#text.screen.sentences(claims.flatMap((claim) => this.#sentence(claim) ?? []));
  }

  #sentence(claim: Claim): string | undefined {
    if (claim.type === 'labelled') return this.own.labelled(this.label(claim.label), this.#sentences(claim.claims));
    return isQuoted(claim) ? quotedSentence(claim, this.#run, this.#text) : this.#text.summary.headline.sentence([this.#clause(claim)]);
  }

  /** A quoted or labelled claim is a whole sentence, and no policy joins it with another. */
  #clause(claim: Claim): string {
    // Each type has a function of its own facts, which TypeScript cannot follow through the index.
    const word = this.own.claims[claim.type as keyof NarratorText['claims']] as (claim: Claim, names: Names) => string;
    return word(claim, this.#names);
  }

  #requestName({ kind }: Pick<Request, 'kind'>): string {
    const { name } = this.own;
    if (kind.type === 'transfer') return name.transfer(kind.to);
    if (kind.type === 'change') return kind.roleChange ? name[kind.roleChange.type](kind.roleChange.node) : name.change(kind.changes);
    const { op } = kind;
    if (op.type === 'get' && op.local) return name.localGet(onOneLine(op.key));
    if (op.type === 'get' || op.type === 'delete') return name[op.type](onOneLine(op.key));
    return writeName(this.#text, op);
  }
}

/** Both directions of a link count as one. */
function linksOf(ways: readonly Way[]): readonly string[] {
  const all = new Set(ways.map(([from, to]) => linkName(from, to)));
  const hasReturn = ([from, to]: Way): boolean => all.has(linkName(to, from));
  return ways.filter((way) => way[0] < way[1] || !hasReturn(way)).map((way) => linkName(...way, hasReturn(way)));
}
