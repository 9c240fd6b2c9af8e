import { LARGE_PROJECTOR, PROJECTOR } from '../screens.testkit.ts';
import { walkScenes } from './walk.testkit.ts';

walkScenes(PROJECTOR, LARGE_PROJECTOR);
