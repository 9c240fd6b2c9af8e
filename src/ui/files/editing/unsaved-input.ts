/** Input in a form that cannot be saved until it is complete. */
import { useEffect } from 'react';
import { create } from 'zustand';

export const useHasUnsavedInput = create<boolean>(() => false);

/** While `isUnsaved`, the browser asks before it leaves the page. One form is open at a time. */
export function useUnsavedInput(isUnsaved: boolean): void {
  useEffect(() => {
    if (!isUnsaved) return undefined;
    const ask = (event: Event): void => event.preventDefault();
    window.addEventListener('beforeunload', ask);
    useHasUnsavedInput.setState(true, true);
    return () => {
      window.removeEventListener('beforeunload', ask);
      useHasUnsavedInput.setState(false, true);
    };
  }, [isUnsaved]);
}
