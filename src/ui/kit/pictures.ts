/** The stage and the other views as SVG or PNG images. */

export { PICTURE_VIEWS, type PictureView, pictureWords, ViewPicture, viewTitle } from '../app/view-picture.tsx';
export { PicturePreview } from '../files/picture-preview.tsx';
export { TakeButtons, type TakeProps, useDrawn } from '../files/take.tsx';
export { draw, fitsPng, type Picture, pngOf, withFonts } from '../pictures/picture.ts';
export { elementPicture, stagePicture } from '../pictures/stage-picture.ts';
export { pictureStamp } from '../pictures/stamp.ts';
export { diagramRun } from '../stage/space-time/use-diagram.ts';
