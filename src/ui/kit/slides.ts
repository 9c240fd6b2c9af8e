/** Slides: the deck that a feature passes to Present, slides of text, and still pictures of scenes. */

export { isProofId, picturesOfRule, takePictures } from '../course/content/pictures/pictures.ts';
export type { QuestionEdition } from '../course/content/runs/plain-questions.ts';
export { Miniature } from '../course/learn/figures/miniature.tsx';
export { closingStory, type Deck, type DeckPart, type DeckPlace, deckPlaceOf } from '../course/slides/deck.ts';
export { ExperimentSlide, useExperiments } from '../course/slides/experiments.ts';
export { convertPasted } from '../course/slides/pasted-text.ts';
export { type Drawn, useAreDrawnForPaper, useDrawing } from '../course/slides/pictures/drawn.ts';
export { RunPicture } from '../course/slides/pictures/run-picture.tsx';
export { stepPresentedProof } from '../course/slides/proof/presented.ts';
export { ProofOnPaper } from '../course/slides/proof/slide.tsx';
export { SlideAnnouncer } from '../course/slides/slide-announcer.tsx';
export { slideLayoutOf } from '../course/slides/slide-layout.ts';
export { SlideText } from '../course/slides/slide-text.tsx';
export { lessonStill, type Still, StillStage } from '../course/slides/still-stage.tsx';
export { NextSlidePictures, TextSlide } from '../course/slides/text-slide.tsx';
export { coveredStop, keepStopWhenCovered, RESUME_DECK } from '../state/covered-stop.ts';
export { useStageScene } from '../state/stage-scene.ts';
