import { checkScenarios } from './scenarios.testkit.ts';

checkScenarios(0);
