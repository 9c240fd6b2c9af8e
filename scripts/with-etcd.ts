/** Registers the etcd program for tests and benchmarks, so that they can omit `{ program }`. The product passes it explicitly. */
import { offerProgram, prepareProgram } from '#node';
import { fetchProgram } from '#programs';

offerProgram(fetchProgram);
await prepareProgram();
