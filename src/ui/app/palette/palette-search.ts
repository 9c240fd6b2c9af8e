/** Turns a query into the rows of the header's search. */
import { currentRoute, LAB, navigate } from '#page/route.ts';
import type { Session } from '#session';
import { leaderOf } from '#sim';
import type { Catalogue } from '#view/text';
import { type Action, actionStatus, isEnabled, runAction } from '../../actions/action.ts';
import { actionContext } from '../../actions/context.ts';
import type { ActionId } from '../../actions/shortcuts.ts';
import { type Searchable, TextSearch } from '../../controls/search/text-search.ts';
import type { Answer } from '../../course/search/answer-list.ts';
import { answerLabel, findAnswers } from '../../course/search/answers.ts';
import { canOpenAnswer, openAnswer } from '../../course/search/open-answer.ts';
import type { SearchEntry } from '../../feature.ts';
import { stageScene } from '../../state/stage-scene.ts';
import { screenNamed } from '../screens/screen-list.ts';
import { allActions, pageActions } from './all-actions.ts';
import { mergedResults } from './matches.ts';

interface Row {
  /** Unique in the list. Names are not. */
  readonly key: string;
  readonly name: string;
  readonly detail?: string;
  /** Present if the row is an action with a shortcut. */
  readonly id?: ActionId | undefined;
  /** Undefined if the row is disabled. */
  readonly run: (() => void) | undefined;
}

interface CommandRow extends Row {
  readonly action: Action;
  readonly keywords: readonly string[];
}

interface PaletteResults {
  readonly rows: readonly Row[];
  /** No row matches the whole query. */
  readonly isPartial: boolean;
}

/** Lists the commands as they are now, and returns a function that searches them together with the shared index. */
export function paletteSearch(session: Session, text: Catalogue, entries: readonly SearchEntry[]): (query: string) => PaletteResults {
  const commands = commandRows(session, text);
  const describe = ({ name, keywords }: CommandRow): Searchable => ({ title: name, keywords, sentences: '' });
  const commandSearch = new TextSearch(commands, describe, text.top.synonyms);
  return (query) => {
    if (query.trim() === '') return { rows: commands, isPartial: false };
    const answers = findAnswers(query, text, entries).filter(({ item }) => canOpenAnswer(item));
    const results = mergedResults(query, commandSearch, answers);
    return {
      rows: results.map((result) => ('action' in result ? result : answerRow(session, text, result, query))),
      isPartial: results.length === answers.length && answers.every(({ isPartial }) => isPartial),
    };
  };
}

function showsRun(): boolean {
  return screenNamed(currentRoute().screen).showsRun;
}

/** Enabled rows come first, so that they win among equally good matches. */
function commandRows(session: Session, text: Catalogue): readonly CommandRow[] {
  const { frame } = actionContext(session);
  const leader = leaderOf(frame)?.id;
  const rows = (showsRun() ? allActions(frame) : pageActions()).flatMap(({ action, id, node }, position): CommandRow | [] => {
    const context = actionContext(session, node);
    if (stageScene.get(session).challengeRule !== null && actionStatus(action, context) === 'forbidden') return [];
    const name = node === undefined ? action.label(text) : text.top.command.node(node, (action.menuLabel ?? action.label)(text, context));
    const run = isEnabled(action, context) ? () => runAction(action, node === undefined ? actionContext(session) : context) : undefined;
    const role = node !== undefined && node === leader ? text.screen.role.leader : '';
    return { key: `command ${position}`, name, keywords: [action.keywords?.(text) ?? '', role], action, id, run };
  });
  return rows.toSorted((a, b) => Number(a.run === undefined) - Number(b.run === undefined));
}

function answerRow(session: Session, text: Catalogue, answer: Answer, query: string): Row {
  const { kind, id, about } = answer;
  const name = answerLabel(answer, query, text);
  const replacesRun = kind === 'scenario' || kind === 'identifier';
  const action: Action = {
    label: () => name,
    ...((replacesRun || kind === 'rule') && { changesRun: true }),
    ...(kind !== 'identifier' && { worksWithoutRun: true }),
    run: () => {
      if (replacesRun && !showsRun()) navigate(LAB);
      return openAnswer(session, text, answer);
    },
  };
  const run = isEnabled(action, actionContext(session)) ? () => runAction(action, actionContext(session)) : undefined;
  return { key: `${kind} ${id}`, name, detail: about, run };
}
