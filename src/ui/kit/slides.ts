/** Slides: the deck that a feature passes to Present, slides of text, and still pictures of scenes. */

export { isProofId, takePictures } from '../lesson/unit/pictures.ts';
export { type Deck, type DeckPart, type DeckPlace, deckPlaceOf, RESUME_DECK } from '../slides/deck.ts';
export { ExperimentSlide, useExperiments } from '../slides/experiments.ts';
export { convertPasted } from '../slides/pasted-text.ts';
export { useAreDrawnForPaper } from '../slides/pictures/drawn.ts';
export { RunPicture } from '../slides/pictures/run-picture.tsx';
export { stepPresentedProof } from '../slides/proof/presented.ts';
export { ProofOnPaper } from '../slides/proof/slide.tsx';
export { SlideAnnouncer } from '../slides/slide-announcer.tsx';
export { slideLayoutOf } from '../slides/slide-layout.ts';
export { SlideText } from '../slides/slide-text.tsx';
export { lessonStill, type Still, StillStage } from '../slides/still-stage.tsx';
export { TextSlide } from '../slides/text-slide.tsx';
export { useStageScene } from '../state/stage-scene.ts';
