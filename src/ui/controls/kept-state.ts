/** State that outlives its component for as long as the page is loaded, so that a visit to another screen does not reset it. */
import { create } from 'zustand';

const useValues = create<Readonly<Record<string, unknown>>>(() => ({}));

/** Like `useState`, for the value that `key` names. It is undefined until it is set. */
export function useKeptState<T>(key: string): readonly [T | undefined, (value: T | undefined) => void] {
  const value = useValues((values) => values[key] as T | undefined);
  return [value, (next) => useValues.setState({ [key]: next })];
}
