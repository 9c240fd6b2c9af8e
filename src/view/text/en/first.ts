/** English, what the first picture says: it comes with the page. A text that no first visit shows belongs in later.ts. */

import { withoutReferences } from '../references.ts';
import { CHANGES_EN } from './changes.ts';
import { LAYOUT_EN } from './layout.ts';
import { MARKS_EN } from './marks.ts';
import { MESSAGE_NAME_EN } from './messages.ts';
import { PALETTE_EN } from './palette.ts';
import { RING_EN, SIGNS_EN } from './ring.ts';
import { SCREEN_EN } from './screen.ts';
import { STAGE_EN } from './stage.ts';
import { STORY_EN } from './story.ts';
import { TIME_EN } from './time.ts';
import { TIMELINE_EN } from './timeline.ts';
import { TROUBLE_EN } from './trouble.ts';
import { VIEWS_EN } from './views.ts';

export const EN_FIRST = withoutReferences({
  language: 'en' as const,
  messageName: MESSAGE_NAME_EN,
  screen: SCREEN_EN,
  time: TIME_EN,
  stage: STAGE_EN,
  ring: RING_EN,
  marks: MARKS_EN,
  palette: PALETTE_EN,
  story: STORY_EN,
  timeline: TIMELINE_EN,
  layout: LAYOUT_EN,
  signs: SIGNS_EN,
  views: VIEWS_EN,
  changes: CHANGES_EN,
  trouble: TROUBLE_EN,
});
