/** The entry of the worker that reads logs. */
import { expose } from 'comlink';
import { Analysis } from './analysis.ts';

expose(new Analysis());
