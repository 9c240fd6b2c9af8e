/** Merges the commands and the answers that match a query into the one list of the header's search. */
import type { Match, TextSearch } from '../../controls/search/text-search.ts';
import type { Answer } from '../../course/search/answer-list.ts';
import { isNamedBy } from '../../course/search/answers.ts';

export interface CommandRow {
  /** Rows that give the same command to different nodes share one action. */
  readonly action: object;
}

/** A query that asks for an explanation, not for a command. */
const QUESTION = /^\s*(why|what|when)\s+\S+|为什么.|为何|什么是|是什么/i;
/** This many answers may come before the commands that match only by a keyword or a synonym. */
const LEADING_ANSWERS = 3;

/**
 * A command that the query names comes first, so that typing "crash" and Enter crashes a node. Only an identifier that is spelled out
 * comes before it. A command is listed near the top for one node only, and for the other nodes at the end.
 */
export function mergedResults<Row extends CommandRow>(
  query: string,
  commandSearch: TextSearch<Row>,
  answers: readonly Match<Answer>[],
): readonly (Row | Answer)[] {
  const commands = commandSearch.search(query).filter(({ isComplete }) => isComplete);
  const distinct = commands.filter((match) => commands.find(({ item }) => item.action === match.item.action) === match);
  const isQuestion = QUESTION.test(query);
  const namedCommands = isQuestion ? [] : distinct.filter(({ isLiteral, isInTitle }) => isLiteral && isInTitle);
  const leadingAnswers = answers.slice(0, LEADING_ANSWERS).filter(({ isLiteral, isPartial }) => isQuestion || (isLiteral && !isPartial));
  const ordered = [
    ...answers.filter(({ item }) => isNamedBy(item, query)),
    ...namedCommands,
    ...leadingAnswers,
    ...distinct,
    ...answers,
    ...commands,
  ];
  return [...new Set(ordered.map(({ item }) => item))];
}
