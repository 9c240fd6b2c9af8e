/** Repairs the page parameters of the address before any other module reads them. The session repairs the fragment. */
import { repairSearch } from '#scenario';

const search = repairSearch(location.search, location.hash === '');
try {
  if (search !== location.search) history.replaceState(history.state, '', location.pathname + search + location.hash);
} catch {
  // A sandboxed frame may refuse. The page then opens with the parameters that it can read.
}
