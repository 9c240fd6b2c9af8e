import { PHONE, TALL_PHONE } from '../screens.testkit.ts';
import { walkScenes } from './walk.testkit.ts';

walkScenes(PHONE, TALL_PHONE);
