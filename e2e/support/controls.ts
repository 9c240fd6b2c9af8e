/**
 * The controls that many tests use, by their roles and their names in the English catalogue. When a control is reworded, no test
 * changes, and when its role changes, only this file does.
 *
 * @example await header(page).share.click();
 */

import type { FrameLocator, Locator, Page } from 'playwright/test';
import { COURSE_WORDS, EN, EXPORT_WORDS } from '#view/text';
import { CREATE_EN as create } from '../../src/features/create/text/en.ts';
import { OWN_EN as own } from '../../src/features/own-raft/text/en.ts';
import { SERVER_LOGS } from '../../src/features/server-logs/about.ts';
import { LAB_SCREEN, LEARN_SCREEN } from '../../src/ui/app/screens/own-screens.ts';

type Scope = Page | FrameLocator | Locator;
type Control = readonly [role: Parameters<Page['getByRole']>[0], name: string | RegExp];

const { course } = COURSE_WORDS.en;
const { newCluster, present, screen, share } = EN;
const { top } = screen;

const startingWith = (text: string): RegExp => new RegExp(`^${RegExp.escape(text)}`);

/** Returns a function that locates the controls within a page, a frame or an element. */
function group<Key extends string>(controls: Record<Key, Control>): (scope: Scope) => Record<Key, Locator> {
  const entries = Object.entries<Control>(controls);
  return (scope) =>
    Object.fromEntries(entries.map(([key, [role, name]]) => [key, scope.getByRole(role, { name, exact: true })])) as Record<Key, Locator>;
}

/** The header, and the ways back to another screen. */
export const header = group({
  learn: ['button', LEARN_SCREEN.title.en],
  teach: ['button', create.teach],
  tools: ['button', EN.layout.menus.tools],
  logAnalysis: ['button', SERVER_LOGS.screens[0].title.en],
  scenario: ['button', startingWith(`${top.scenario}: `)],
  search: ['button', EN.palette.title],
  present: ['button', top.present],
  export: ['button', top.export],
  share: ['button', top.share],
  settings: ['button', EN.layout.menus.settings],
  help: ['button', top.help],
  laboratory: ['button', LAB_SCREEN.title.en],
  backToRun: ['button', top.backFromRule.run],
  backToChapter: ['button', course.backToChapter],
});

/** The header's button while the scenario with this title is open. */
export function scenarioNamed(scope: Scope, title: string): Locator {
  return scope.getByRole('button', { name: `${top.scenario}: ${title}, ${top.open}`, exact: true });
}

/** The card of a page whose title contains this text. */
export function card(page: Page, title: string | RegExp): Locator {
  return page.getByRole('listitem').filter({ has: page.getByRole('heading', { name: title }) });
}

/** The controls of playback, and the narration. */
export const transport = group({
  play: ['button', screen.transport.play],
  pause: ['button', screen.transport.pause],
  step: ['button', screen.transport.next],
  back: ['button', screen.transport.previous],
  narration: ['region', screen.narration.label],
});

/** Learn, its chapters, and an open lesson. */
export const learn = group({
  allChapters: ['link', new RegExp(`^${top.backTo(`(${course.book.title}|${course.sections.etcd})`)}$`)],
  contents: ['navigation', screen.contents],
  openContents: ['button', screen.contents],
  resetProgress: ['button', course.forget],
  lesson: ['region', course.label],
  start: ['button', EN.views.start],
  next: ['button', course.figure.next],
  continue: ['button', course.goOn],
  previous: ['button', course.figure.back],
  leave: ['button', course.leave],
  submit: ['button', course.submit],
  replay: ['button', course.again],
  explore: ['button', course.try],
  backToLesson: ['button', top.backToLesson],
  hint: ['button', course.hint],
  shareSolution: ['button', course.share],
});

/** Teach, and its editors of lessons and lectures. */
export const teach = group({
  newLesson: ['button', create.start.lesson.action],
  newLecture: ['button', create.start.lecture.action],
  newAssignment: ['button', create.start.assignment.action],
  ownWork: ['list', create.drafts.title],
  preparedUnit: ['region', create.unit.title],
  downloadAll: ['button', EN.storedWork.download],
  editor: ['complementary', create.label],
  lessonTitle: ['textbox', create.title],
  preview: ['button', create.preview],
  etcdLesson: ['button', create.start.etcd.title],
  addScene: ['button', create.addScene],
  addQuestion: ['button', create.ask],
  showSource: ['button', create.panes.text],
  showBoth: ['button', create.panes.both],
  tryAsStudent: ['button', create.unit.tryOut],
  editCopy: ['button', course.editCopy],
  parts: ['list', create.lecture.parts],
  addPart: ['button', create.lecture.add],
  presentFromHere: ['button', create.lecture.presentFrom],
  openHandout: ['button', create.lecture.handout.title],
  handout: ['article', create.lecture.handout.title],
});

/** The programming lab. */
export const lab = group({
  more: ['button', own.panel.more],
  showCall: ['button', own.panel.handler],
  call: ['region', own.panel.handler],
  results: ['region', own.panel.results],
});

/** The page's dialogs, and their main controls. */
export const dialogs = group({
  search: ['dialog', EN.palette.title],
  searchField: ['combobox', EN.palette.find],
  help: ['dialog', startingWith(EN.top.help.title)],
  goTo: ['dialog', EN.goto.title],
  rules: ['dialog', EN.compare.why],
  scenarios: ['dialog', EN.top.gallery.title],
  openNewCluster: ['button', startingWith(newCluster.title)],
  newCluster: ['dialog', newCluster.title],
  voters: ['spinbutton', startingWith(newCluster.voters)],
  runEtcd: ['radio', startingWith(newCluster.kinds.etcd.title)],
  regions: ['radio', startingWith(newCluster.kinds.regions.title)],
  createCluster: ['button', newCluster.create],
  export: ['dialog', EXPORT_WORDS.en.exports.title],
  imageOf: ['combobox', startingWith(EXPORT_WORDS.en.exports.picture.view)],
  saveSvg: ['button', EXPORT_WORDS.en.exports.download.svg],
  savePng: ['button', EXPORT_WORDS.en.exports.download.png],
  saveVideo: ['button', EXPORT_WORDS.en.exports.download.webm],
  share: ['dialog', share.title],
  link: ['textbox', share.link],
  saveFile: ['button', share.file],
  copyLink: ['button', share.copy],
  embedCode: ['textbox', share.embedCode],
});

/** Present, and the speaker's window. */
export const presenter = group({
  slide: ['region', present.label],
  controls: ['group', present.controls],
  play: ['button', present.play],
  backToSlide: ['button', present.backToSlide],
  showLogs: ['button', present.showLogs],
  exit: ['button', present.leave],
  nextScene: ['button', startingWith(present.window.buttons.next)],
  blackScreen: ['img', present.dark],
  qrCode: ['img', share.qrLabel],
});

/** Chooses a job in the open Export dialog. */
export async function chooseExport(page: Page, job: keyof typeof EXPORT_WORDS.en.exports.tabs): Promise<void> {
  const isNarrow = await page.evaluate(() => innerWidth < 900);
  if (isNarrow) await dialogs(page).export.getByRole('combobox', { name: EN.screen.contents }).selectOption(job);
  else await dialogs(page).export.getByRole('button', { name: EXPORT_WORDS.en.exports.tabs[job], exact: true }).click();
}

/** Unfolds the further options of the open New cluster dialog. */
export function unfoldOptions(page: Page): Promise<void> {
  return page.getByText(newCluster.more, { exact: true }).click();
}
