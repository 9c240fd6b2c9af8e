/** The stage as a self-contained picture: whichever view it shows now, without its controls. */
import { stamped } from '#view/drawing';
import buttonStyles from '../controls/button.module.css';
import { parseColour } from './colour.ts';
import { convertElement } from './dom/convert.ts';
import { elementsOf } from './drawing-picture.ts';
import { svgElement } from './elements.ts';
import { type Picture, pictureOf } from './picture.ts';

/** Controls are left out. Other buttons are part of a view, such as the names of lanes. */
const CONTROLS = `[data-paper="no"], [data-needs-page], [data-moves-run], .${buttonStyles.button}, input, select, textarea, label:has(input, select)`;

/**
 * `label`: the accessible name of the ring, which is exported alone on pages without views. `stamp`: a warning that is written below the
 * picture. Returns undefined when the stage is not on the screen.
 */
export function stagePicture(label: string, stamp: string | undefined, within: ParentNode = document): Picture | undefined {
  const stage =
    within.querySelector<HTMLElement>('[data-part="picture"]') ??
    [...within.querySelectorAll('section')].find((section) => section.getAttribute('aria-label') === label);
  if (stage === undefined || stage.offsetWidth === 0 || stage.offsetHeight === 0) return undefined;
  // In a comparison, each side's title names its changed rules.
  return elementPicture(stage, label, 'compared' in stage.dataset ? undefined : stamp);
}

export function elementPicture(element: HTMLElement, label: string, stamp: string | undefined): Picture {
  const { content, width, height } = convertElement(element, CONTROLS);
  const whole = stamped({ title: label, width, height, layers: [] }, stamp);
  return pictureOf(svgElement('svg', {}, [content, ...elementsOf(whole)]), whole.width, whole.height, backgroundOf(element));
}

/** Returns the first opaque background colour behind an element. */
function backgroundOf(element: Element): string {
  for (let each: Element | null = element; each !== null; each = each.parentElement) {
    const { hex, alpha } = parseColour(getComputedStyle(each).backgroundColor);
    if (alpha === 1) return hex;
  }
  return '#ffffff';
}
