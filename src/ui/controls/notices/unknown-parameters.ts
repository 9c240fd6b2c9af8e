/** Checks the page parameters that take one of a few values. The stage checks `view`, whose values depend on the run. */
import { LANGUAGES, MESSAGE_NAMINGS } from '#view/text';
import { features } from '../../installed-features.ts';
import { LAYOUTS } from '../../state/layout.ts';
import { TAB_NAMES } from '../../tabs.ts';

interface UnknownParameter {
  readonly name: string;
  readonly value: string;
  readonly allowed: readonly string[];
}

const FEATURE_SCREENS = features().all.flatMap(({ screens = [] }) => screens);

const ALLOWED_VALUES: Readonly<Record<string, readonly string[]>> = {
  lang: LANGUAGES,
  names: MESSAGE_NAMINGS,
  layout: LAYOUTS,
  tab: [...TAB_NAMES, ...FEATURE_SCREENS.flatMap(({ tab }) => tab ?? [])],
};

/** Returns the parameters whose values the page does not know. An empty value asks for nothing. */
export function unknownParameters(search: URLSearchParams): readonly UnknownParameter[] {
  return Object.entries(ALLOWED_VALUES)
    .map(([name, allowed]) => ({ name, value: search.get(name) ?? '', allowed }))
    .filter(({ value, allowed }) => value !== '' && !allowed.includes(value));
}
