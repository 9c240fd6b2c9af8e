/**
 * The homework screens in the route: the view is the screen, and the parameter `homework` holds the assignment.
 * The parameter `id` names the lecturer's draft, so with it the student's view is a preview.
 */
import { currentRoute, navigate, type Route, type RouteParameters, useRoute } from '#page/route.ts';
import { deflate } from '#scenario';
import { type Assignment, type HomeworkDocument, isResult, type ReadDocument, type Result, readPayload } from '../core/index.ts';
import { DEFAULT_ID } from './stored-homework.ts';

const SCREENS = { compose: 'assignment', grade: 'grade', print: 'print', solve: 'homework' } as const;
export type View = keyof typeof SCREENS;
export const VIEWS = Object.keys(SCREENS) as readonly View[];

interface OpenView {
  readonly view: View;
  /** The assignment that is being answered or graded. */
  readonly assignment: Assignment | undefined;
  /** A result that is opened by itself. */
  readonly result: Result | undefined;
  readonly isPreview: boolean;
}

let decoded: { readonly payload: string; readonly read: ReadDocument } | undefined;

/** Returns the same object for the same payload, so that an assignment is not played again when another parameter changes. */
export function linkedDocument({ parameters: { homework: payload } }: Route): ReadDocument | undefined {
  if (payload === undefined) return undefined;
  if (decoded?.payload !== payload) decoded = { payload, read: readPayload(payload) };
  return decoded.read;
}

export function viewOf(route: Route = currentRoute()): OpenView {
  const read = linkedDocument(route);
  return {
    view: VIEWS.find((view) => SCREENS[view] === route.screen) ?? 'solve',
    assignment: read?.ok && !isResult(read.document) ? read.document : undefined,
    result: read?.ok && isResult(read.document) ? read.document : undefined,
    isPreview: route.screen === SCREENS.solve && route.parameters.id !== undefined,
  };
}

export function useView(): OpenView {
  return viewOf(useRoute());
}

/** Grade with a generated class in place of the lecturer's results. */
export const EXAMPLE = { screen: SCREENS.grade, parameters: { show: 'example' } } as const;

export function isExample({ screen, parameters }: Route): boolean {
  return screen === EXAMPLE.screen && parameters.show === EXAMPLE.parameters.show;
}

/** The id of the assignment that is being composed. */
export function draftId(route: Route = currentRoute()): string {
  return route.parameters.id ?? DEFAULT_ID;
}

interface ShowOptions {
  readonly replace?: boolean;
  readonly id?: string | undefined;
}

export async function showView(
  view: View,
  document: HomeworkDocument | undefined,
  { replace = false, id }: ShowOptions = {},
): Promise<void> {
  const route = currentRoute();
  const isSame = document === viewOf(route).assignment;
  const homework = document && (isSame ? route.parameters.homework : await deflate(JSON.stringify(document)));
  const parameters: RouteParameters = { ...(homework !== undefined && { homework }), ...(id !== undefined && { id }) };
  if (currentRoute() === route) navigate({ screen: SCREENS[view], parameters }, { replace });
}
