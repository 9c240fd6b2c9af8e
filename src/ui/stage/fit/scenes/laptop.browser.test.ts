import { EMBED, LAPTOP, SMALL_LAPTOP } from '../screens.testkit.ts';
import { walkScenes } from './walk.testkit.ts';

walkScenes(LAPTOP, SMALL_LAPTOP, EMBED);
