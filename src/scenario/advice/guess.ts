/** Guesses what a faulty step was meant to be. Its moment, its condition and its command are corrected separately. */
import { EXPRESSION_WORDS } from '../condition/names.ts';
import { meantBy } from '../file/meant.ts';
import { colonIn } from '../file/source-line.ts';
import { COMMAND_PHRASES } from './command-phrases.ts';
import { CONDITION_PHRASES } from './condition-phrases.ts';
import type { StepContext } from './context.ts';
import { ACTION_EXAMPLES, COMMAND_EXAMPLES } from './examples.ts';
import { allOf, changeLines, combine, either, type Guess, mapLines, reading, withNotes } from './guesses.ts';
import { match, normalize, type Phrase, rewrite } from './phrases.ts';
import { lastingFor } from './temporary-fault.ts';

/** These limits keep the search short. A line beyond them gets an example instead of a guess. */
const LONGEST_LINE = 160;
const MOST_PROBES = 60;
const MOST_TYPOS = 3;

const MOMENT = /^(?:when|unless|after|past|at|step|once|if|until)\b/;
const BETWEEN_ACTIONS = /(?:[,;]| and)(?: then)? | then /;
const EXPECT = '(expect|assert|check|verify|ensure):?( that)?';
const VERBS: readonly string[] = [...Object.keys({ ...ACTION_EXAMPLES, ...COMMAND_EXAMPLES }), 'write', 'read', 'kill'];
/** These words are never taken for a name whose `let` is missing. */
const ENGLISH =
  /^(?:the|an|and|or|not|is|are|to|from|on|at|in|of|for|by|with|within|nodes?|servers?|one|two|three|both|any|none|it|this|random|candidate|learner|majority|minority|messages?|link|network|cluster|\w{3,}ed)$/;

const TIMED_MOMENTS: readonly Phrase[] = [
  ['(at|when) step <number>', 'step $1'],
  ['after <time>( to | ?- ?)<time>', 'after $1 to $2'],
  ['after <time> to <time>', 'after $2 to $1'],
  ['(after|when) <time>', 'after $1'],
  ['at( time)? <time>', 'at $1'],
  ['past <time>', 'past $1'],
];

/** Splits a step after its moment, also if the colon is missing. The moment is empty if there is none. */
export function splitStep(text: string): readonly [moment: string, action: string] {
  if (!MOMENT.test(text)) return ['', text];
  const colon = colonIn(text);
  if (colon >= 0 && !/ (?:scene|beat) "/.test(text.slice(0, colon))) return [text.slice(0, colon).trim(), text.slice(colon + 1).trim()];
  const words = text.split(' ');
  const verb = words.findIndex((word, index) => index > 1 && VERBS.includes(word));
  return verb < 0
    ? [text, '']
    : [
        words
          .slice(0, verb)
          .join(' ')
          .replace(/[,;]?(?: then| do)?$/, ''),
        words.slice(verb).join(' '),
      ];
}

/** Searches for the correction of one line. Every guess that a method returns has been accepted by the reader. */
export class Guesser {
  readonly #context: StepContext;
  /** Whether each text that has been tried is valid. */
  readonly #probes = new Map<string, boolean>();

  constructor(context: StepContext) {
    this.#context = context;
  }

  step(written: string): Guess | undefined {
    const guess = this.#search(written);
    // The search checks only the first meaning, so that the second costs it no probes.
    const hasInvalidOther = guess?.other !== undefined && this.#context.problemIn(guess.other.lines) !== undefined;
    return hasInvalidOther ? { ...guess, other: undefined } : guess;
  }

  #search(written: string): Guess | undefined {
    const scene = this.#scene(written);
    if (scene !== undefined || written.length > LONGEST_LINE) return scene;
    let text: string | undefined = normalize(written).replace(/^(?:\d+[.)]|\*|then|and) /, '');
    for (let typos = 0; text !== undefined && typos <= MOST_TYPOS; typos++) {
      const corrected = this.#withoutTypo(text);
      const guess =
        this.#wholeStep(text) ?? (corrected === undefined ? (this.#withNamedFollowers(text) ?? this.#withDefinitions(text)) : undefined);
      if (guess !== undefined) return guess;
      text = corrected;
    }
    return undefined;
  }

  #wholeStep(text: string): Guess | undefined {
    if (this.#parses([text])) return { lines: [text] };
    const [moment, action] = splitStep(text);
    if (moment !== '') return this.#withMoment(moment, action || 'wait');
    // The moment may also follow the action, as in `crash 1 after 2s`.
    const [, first = '', last] = /^(.+?) ((?:after|when|once) .+|at [\d.]+ ?m?s)$/.exec(text) ?? [];
    return (last === undefined ? undefined : this.#withFinalMoment(first, last)) ?? this.#action(text);
  }

  /** In `crash 1 and restart 1 after 2s`, the moment may belong to the last action or to all of them. */
  #withFinalMoment(actions: string, moment: string): Guess | undefined {
    const forAll = this.#withMoment(moment, actions);
    const parts = actions.split(BETWEEN_ACTIONS);
    const last = parts.at(-1) ?? '';
    if (forAll === undefined || !VERBS.some((verb) => last.startsWith(`${verb} `))) return forAll;
    const forLast = allOf(parts.with(-1, `${moment}: ${last}`), (part) => this.#wholeStep(part));
    return forLast === undefined ? forAll : either(reading('lastWaits', forLast.lines), reading('allWait', forAll.lines));
  }

  #withMoment(momentText: string, actionText: string): Guess | undefined {
    const moment = this.#moment(momentText);
    const action = moment && this.#wholeStep(actionText);
    if (moment === undefined || action === undefined) return undefined;
    const guess = combine([moment, action], ([moments = [], actions = []]) => {
      const [first = '', ...rest] = actions;
      const waits = moments.map((line) => `${line}: wait`);
      return [...(MOMENT.test(first) ? [...waits, first] : waits.with(-1, `${moments.at(-1)}: ${first}`)), ...rest];
    });
    return this.#firstValid([guess]);
  }

  #moment(text: string): Guess | undefined {
    const timed = this.#firstValid([{ lines: [text] }, ...rewrite(TIMED_MOMENTS, text, this.#context)], (line) => `${line}: wait`);
    if (timed !== undefined) return timed;
    const isUnless = text.startsWith('unless');
    const [condition, time = isUnless ? '1s' : undefined] = match('\\w+ <any>( within <time>)?', text, this.#context) ?? [];
    const limit = time === undefined ? '' : ` within ${time}`;
    const awaited = this.#lastingCondition(condition);
    // Each `unless` would skip only its own action.
    if (awaited === undefined || (isUnless && awaited.lines.length > 1)) return undefined;
    const guess = withNotes(awaited, /^(?:if|until)\b/.test(text) ? 'whenWaits' : undefined);
    return mapLines(guess, (line) => `${isUnless ? 'unless' : 'when'} ${line}${limit}`);
  }

  #action(text: string): Guess | undefined {
    if (this.#parses([text])) return { lines: [text] };
    const [expected] = match(`${EXPECT} <any>`, text, this.#context) ?? [];
    if (expected !== undefined) return this.#expectation(expected);
    const plain = text.replace(/^([\w-]+)(?::|\((.*)\)$)/, (_, verb: string, inner?: string) => (inner ? `${verb} ${inner}` : verb));
    const command = this.#temporaryFault(plain) ?? this.#command(plain);
    if (command !== undefined) return command;
    const [awaited] = match('(wait( until| for| till)?|await|(run|play) until) <any>', text, this.#context) ?? [];
    if (awaited !== undefined) return this.#withMoment(`when ${awaited}`, 'wait');
    const [, head, condition, tail] = /^((?:fail|choice) "[^"]*" if |ask (?:with text )?"[^"]*": )([^:]+)(.*)$/.exec(text) ?? [];
    const inner = mapLines(this.#condition(condition), (line) => `${head}${line}${tail}`);
    if (inner?.lines.length === 1) return this.#firstValid([inner]);
    const several = allOf(text.split(BETWEEN_ACTIONS), (part) => this.#action(part));
    // A line without a verb may be a condition that lacks its `expect`.
    return several ?? (VERBS.some((verb) => text.startsWith(verb)) ? undefined : this.#expectation(text));
  }

  #command(text: string): Guess | undefined {
    return this.#firstValid([...rewrite(COMMAND_PHRASES, text, this.#context), { lines: [withoutFillers(text)] }]);
  }

  #temporaryFault(text: string): Guess | undefined {
    const [fault, time] = match('<any> for <time>', text, this.#context) ?? [];
    // In "delay 1 -> 2 for 50ms", the time is the length of the delay.
    if (fault === undefined || time === undefined || /^delay (?!.* by )/.test(fault)) return undefined;
    const command = this.#parses([fault]) ? { lines: [fault] } : this.#command(fault);
    const guess = command && lastingFor(command, time, this.#context);
    return guess && this.#firstValid([guess]);
  }

  /** Steps that take time run one after another, so several conditions become one expression where they can. */
  #lastingCondition(text: string | undefined): Guess | undefined {
    const guess = this.#condition(text);
    if (guess === undefined || guess.lines.length === 1) return guess;
    const joined = changeLines({ ...guess, notes: guess.notes?.filter((note) => note !== 'combined') ?? [] }, (lines) => [
      lines.map((line) => (line.includes(' or ') ? `(${line})` : asExpression(line))).join(' and '),
    ]);
    return this.#firstValid([joined], (line) => `expect ${line}`) ?? withNotes(guess, 'inTurn');
  }

  #expectation(text: string): Guess | undefined {
    const expect = (condition: string | undefined, limit: string): Guess | undefined => {
      const claim = limit === '' ? this.#condition(condition) : this.#lastingCondition(condition);
      const guess = mapLines(claim, (line) => `expect ${line}${limit}`);
      return guess && this.#firstValid([guess]);
    };
    const [both, within, lasting] = match('<any> within <time> for <time>', text, this.#context) ?? [];
    const twice = both && allOf([` within ${within}`, ` for ${lasting}`], (limit) => expect(both, limit));
    if (twice) return withNotes(twice, 'oneLimit');
    for (const [keyword, words] of Object.entries({ within: '(wi?t?h?t?in|in|withing)', for: '(for|during)', by: '(by|before)' })) {
      const [condition, time] =
        match(`<any>,? ${words} <time>`, text, this.#context) ??
        match(`${words} <time>[,:]? <any>`, text, this.#context)?.toReversed() ??
        [];
      const guess = expect(condition, ` ${keyword} ${time}`);
      if (guess !== undefined) return guess;
    }
    const limit = /\b(?:eventually|within$)/.test(text) ? ' within 2s' : /\b(?:always|stays|remains|for$)/.test(text) ? ' for 2s' : '';
    return expect(text.replace(/^(?:eventually|always) | (?:eventually|always|within|for)$/, ''), limit);
  }

  #condition(text: string | undefined): Guess | undefined {
    if (text === undefined || this.#probes.size >= MOST_PROBES) return undefined;
    const expression = text
      .replace(/ = /g, ' == ')
      .replace(/\bnode\[/g, 'nodes[')
      .replace(/(?<![\w.])([a-z]\w*)\.(?=[a-z])/g, 'nodes[$1].')
      .replace(/(role [=!]= |count\()([a-z-]+)/g, '$1"$2"');
    const guesses = [
      { lines: [text] },
      ...rewrite(CONDITION_PHRASES, text, this.#context),
      { lines: [expression] },
      { lines: [withoutFillers(text)] },
    ];
    const single = this.#firstValid(guesses, (line) => `expect ${line}`);
    if (single !== undefined) return /^(?:read|get) /.test(text) ? withNotes(single, 'read') : single;
    const alternatives = allOf(text.split(' or '), (part) => this.#condition(part))?.lines.map(asExpression);
    if (alternatives?.length === text.split(' or ').length)
      return this.#firstValid([{ lines: [alternatives.join(' or ')] }], (line) => `expect ${line}`);
    const several = allOf(text.split(/,? (?:and|&&) |, /), (part) => this.#condition(part));
    return several && withNotes(several, 'combined');
  }

  /** Adds the quotes and the colon that a scene, a question or an instruction needs. */
  #scene(text: string): Guess | undefined {
    const [moment, action] = splitStep(text);
    const [keyword] = /^(?:scene|beat|ask|you)\b/.exec(action) ?? [];
    if (keyword === undefined) return undefined;
    const { typed } = this.#context;
    const rest = typed.slice(typed.toLowerCase().indexOf(keyword) + keyword.length).replace(/^[:\s]+/, '');
    const [, quoted, bare = '', note = ''] = /^(?:["“]([^"”]*)["”]|"?([^":]*)"?)[-:,\s]*(.*)$/.exec(rest) ?? [];
    const line = `${keyword} "${(quoted ?? bare).trim()}"${note && `: ${note.trim()}`}`;
    if (rest === '' || moment.length > LONGEST_LINE || !this.#parses([line])) return undefined;
    return moment === '' ? { lines: [line] } : this.#withMoment(normalize(moment), line);
  }

  /** Replaces the first word that the reader takes for a typing error. */
  #withoutTypo(text: string): string | undefined {
    const problem = this.#context.problemIn([text]);
    if (problem === undefined) return undefined;
    // The probe indents its line by one column.
    const at = Math.max(0, problem.column - 2);
    const word = problem.meant === undefined ? (/^[\w-]+/.exec(text.slice(at))?.[0] ?? '') : problem.found;
    const known =
      problem.code === 'expected'
        ? problem.found.split(' / ')
        : problem.condition?.code === 'unknown-field'
          ? EXPRESSION_WORDS.fields
          : ['within'];
    const meant = problem.meant ?? meantBy(word, known);
    if (meant !== undefined && text.startsWith(word, at)) return text.slice(0, at) + meant + text.slice(at + word.length);
    const isKeywordMissing = problem.code === 'expected' && /^(?:[a-z]+|=|->)$/.test(problem.found) && word !== '';
    return isKeywordMissing ? `${text.slice(0, at)}${problem.found} ${text.slice(at)}` : undefined;
  }

  /** An expression cannot choose a follower, so each of them gets a name first. */
  #withNamedFollowers(text: string): Guess | undefined {
    const definitions = new Set<string>();
    const step = text.replace(/\[(follower(?:\((\d+)\))?)\]/g, (_, follower: string, place: string = '1') => {
      definitions.add(`let peer${place} = ${follower}`);
      return `[peer${place}]`;
    });
    return definitions.size === 0 ? undefined : this.#firstValid([{ lines: [...definitions, step], notes: ['name'] }]);
  }

  /** Defines a missing name, if that is all that the step lacks. */
  #withDefinitions(written: string): Guess | undefined {
    const text = written.replace(/(?:the )?old leader/, 'old');
    const { code, found = '' } = this.#context.problemIn([text]) ?? {};
    const isName = code === 'unknown-name' || (code === 'condition' && text.includes(`[${found}]`));
    if (!isName || ENGLISH.test(found)) return undefined;
    const definition = `let ${found} = ${/^(?:old|new|boss|first|l\d?$)|lead/.test(found) ? 'leader' : 'follower'}`;
    const [moment, action] = splitStep(text);
    const afterMoment = moment === '' ? [] : [[`${moment}: ${definition}`, action]];
    return this.#firstValid([...afterMoment, [definition, text]].map((lines) => ({ lines, notes: ['name'] })));
  }

  /** `asStep` completes a part of a step, so that the reader can check it. */
  #firstValid(guesses: readonly Guess[], asStep = (line: string): string => line): Guess | undefined {
    return guesses.find(({ lines }) => this.#parses(lines.map(asStep)));
  }

  #parses(lines: readonly string[]): boolean {
    const key = lines.join('\n');
    if (!this.#probes.has(key) && this.#probes.size < MOST_PROBES)
      this.#probes.set(key, /^[a-z]/.test(key) && this.#context.problemIn(lines) === undefined);
    return this.#probes.get(key) ?? false;
  }
}

/** Rewrites those short conditions that an expression can also state. */
function asExpression(condition: string): string {
  return condition
    .replace(/^leader (\w+)$/, 'leader == $1')
    .replace(/^node (\w+) is (\S+)$/, 'nodes[$1].role == "$2"')
    .replace(/^(term|commit|applied)(?:ted)? (\d+)$/, '$1 >= $2')
    .replace(/^no leader$/, 'leaders == 0')
    .replace(/^safe$/, 'violations == 0');
}

function withoutFillers(text: string): string {
  return text.replace(/("[^"]*")| (?:the|nodes?)(?= )|,/g, '$1');
}
