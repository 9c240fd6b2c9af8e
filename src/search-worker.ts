/** The entry point of the search worker. An uncaught error ends the worker, and the browser reports it to the page. */
import { fetchProgram } from '#programs';
import { serveSearches } from './session/beside/search-server.ts';

serveSearches(fetchProgram);
