import { useEffect, useEffectEvent, useState } from 'react';

/** Calls `make` once, and `onMade` with its result unless the component is gone by then. Returns undefined until the result is known. */
export function useMadeOnce<Result>(make: () => Promise<Result>, onMade: (result: Result) => void): Result | undefined {
  const [result, setResult] = useState<Result>();
  const start = useEffectEvent(make);
  const finish = useEffectEvent(onMade);
  useEffect(() => {
    let isWanted = true;
    void start().then((made) => {
      if (!isWanted) return;
      setResult(made);
      finish(made);
    });
    return () => {
      isWanted = false;
    };
  }, []);
  return result;
}
