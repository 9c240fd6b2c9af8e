/** The homework screens in the route: the view is the screen, and the parameter `homework` holds the assignment. */
import { currentRoute, navigate, type Route, type RouteParameters, useRoute } from '#page/route.ts';
import { deflate } from '#scenario';
import { type Assignment, isResult, type ReadDocument, readPayload } from '../core/index.ts';

const SCREENS = { compose: 'assignment', grade: 'grade', print: 'print', solve: 'homework' } as const;
export type View = keyof typeof SCREENS;
export const VIEWS = Object.keys(SCREENS) as readonly View[];

interface OpenView {
  readonly view: View;
  /** The assignment that is being answered or graded. */
  readonly assignment: Assignment | undefined;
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
  };
}

export function useView(): OpenView {
  return viewOf(useRoute());
}

interface ShowOptions {
  readonly replace?: boolean;
  /** The payload of a result that came as a link, so that a reload grades it again. */
  readonly result?: string | undefined;
}

export async function showView(
  view: View,
  assignment: Assignment | undefined,
  { replace = false, result }: ShowOptions = {},
): Promise<void> {
  const route = currentRoute();
  const isSame = assignment === viewOf(route).assignment;
  const homework = assignment && (isSame ? route.parameters.homework : await deflate(JSON.stringify(assignment)));
  const parameters: RouteParameters = { ...(homework !== undefined && { homework }), ...(result !== undefined && { result }) };
  if (currentRoute() === route) navigate({ screen: SCREENS[view], parameters }, { replace });
}
