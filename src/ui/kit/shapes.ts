/** Shapes from `#view/drawing`, drawn on the page. */

export { DrawingView, Shapes } from '../pictures/shapes.tsx';
