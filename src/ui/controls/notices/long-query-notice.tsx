import type { ReactNode } from 'react';
import { useText } from '../../session-context.tsx';
import { MAX_QUERY_LENGTH } from '../search/query-limit.ts';

/** Stands under every search field, and says so if only a part of its query is searched. */
export function LongQueryNotice({ query }: { readonly query: string }): ReactNode {
  const { palette } = useText();
  return query.trim().length > MAX_QUERY_LENGTH && <p role="alert">{palette.tooLong(MAX_QUERY_LENGTH)}</p>;
}
