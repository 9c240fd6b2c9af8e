import { NARROW_PROJECTOR } from '../screens.testkit.ts';
import { walkScenes } from './walk.testkit.ts';

walkScenes(NARROW_PROJECTOR);
