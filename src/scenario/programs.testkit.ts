/** Run options for tests that play etcd clusters or `algorithm: paper`. Importing this file loads both programs. */
import { fetchProgram } from '#programs';
import type { RunOptions } from '#sim';

export const WITH_PROGRAMS: RunOptions = { program: await fetchProgram() };
