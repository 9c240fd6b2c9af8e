/** Turns the scenes of a lesson into slides: one for each stop that Present would make. */
import { answersOf, type CourseRun, decisionWords, type Question, situationText, stopsOf } from '#scenario';
import type { CreateText } from '../../text/index.ts';
import { printedScenes } from '../lecture/printed-scenes.ts';
import type { Paragraph, Slide } from './slide.ts';

/** The picture and the link of a scene. */
export type SceneFigure = Pick<Slide, 'picture' | 'link'>;

/** `title` heads a scene that has no name. */
export function lessonSlides(
  { steps }: Pick<CourseRun, 'steps'>,
  figures: readonly SceneFigure[],
  { title, hasAnswers }: { readonly title: string; readonly hasAnswers: boolean },
  text: CreateText,
): readonly Slide[] {
  const scenes = printedScenes(steps, hasAnswers);
  const withFigure = (slide: Slide, figure: SceneFigure | undefined): Slide => {
    const lacksPicture = figure !== undefined && figure.picture === undefined;
    return {
      ...slide,
      ...figure,
      blocks: lacksPicture ? [...slide.blocks, { text: text.create.lecture.handout.noPicture }] : slide.blocks,
    };
  };
  return stopsOf(steps).flatMap(({ step: at, hasActed }): Slide | [] => {
    const scene = scenes[at];
    if (scene === undefined) return [];
    const { name, note, you, question } = scene;
    if (question !== undefined && hasActed) return withFigure(questionText(question, hasAnswers, text), figures[at]);
    const said = [note, you === undefined ? '' : text.create.lecture.handout.command(you.text)].filter((each) => each !== '');
    // The question's own slide has the same picture.
    if (question !== undefined && name === '' && said.length === 0) return [];
    return withFigure({ title: name || title, blocks: said.map((each) => ({ text: each })) }, figures[at]);
  });
}

function questionText(question: Question, hasAnswer: boolean, { present, language }: CreateText): Pick<Slide, 'title' | 'blocks'> {
  const answers = answersOf(question);
  const correct = answers.filter(({ isRight }) => isRight).map(({ name, text }) => (text === '' ? present.nodes(name) : name));
  const lines = [
    ...(question.decision === undefined ? [] : situationText(decisionWords(language), question.decision).split('\n')),
    ...answers.flatMap(({ name, text }) => (text === '' ? [] : `${name}. ${text}`)),
    ...(hasAnswer ? [`${present.answer} ${correct.join(', ')}`] : []),
  ];
  return { title: question.text, blocks: lines.map((line): Paragraph => ({ text: line })) };
}
