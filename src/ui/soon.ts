/** What the page fetches as soon as its first picture is drawn: one file, since each costs a request and the time of the page. */
export { Aids } from './keys/aids.tsx';
export { press } from './keys/press.ts';
export { ClientLines, ClientPlate } from './stage/flight/client-layer.tsx';
export { Flights } from './stage/flight/flights.tsx';
export { DrawingMark } from './stage/network/drawing-mark.tsx';
export { StageMenus } from './stage/stage-menus.tsx';
export { Above } from './stage/zoom/above.tsx';
export { InsideGestures } from './stage/zoom/ways-in.ts';
export { ZoomButtons } from './stage/zoom/zoom-buttons.tsx';
export { EventSentence } from './story/event-sentence.tsx';
export { loadPresetBeats } from './story/preset-beats.ts';
export { SceneLoader } from './story/scene-loader.tsx';
export { WaysOn } from './story/ways-on.tsx';
