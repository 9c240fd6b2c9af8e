/** An article may have many figures, so each draws its picture only when somebody can see it. */
import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { useSessionState } from '../../session-context.tsx';

/**
 * True while the frame is in sight, and once its page is printed. A picture that has been seen stays while the run is paused, because
 * it costs nothing then.
 */
export function useIsPictureWanted(): boolean {
  const [sight, setSight] = useState<'unseen' | 'in-sight' | 'seen'>(window.parent === window ? 'in-sight' : 'unseen');
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => {
      const isInSight = entries.at(-1)?.isIntersecting === true;
      setSight((earlier) => (isInSight ? 'in-sight' : earlier === 'unseen' ? earlier : 'seen'));
    });
    observer.observe(document.documentElement);
    const show = (): void => flushSync(() => setSight('in-sight'));
    addEventListener('beforeprint', show);
    return () => {
      observer.disconnect();
      removeEventListener('beforeprint', show);
    };
  }, []);
  return useSessionState(({ playing }) => sight === 'in-sight' || (sight === 'seen' && !playing));
}
