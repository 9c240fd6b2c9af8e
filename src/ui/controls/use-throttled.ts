import { useEffect, useRef, useState } from 'react';

/** Returns the value as it was at the last tick of an interval, or the value itself without an interval. */
export function useThrottled<Value>(value: Value, millis: number | undefined): Value {
  const latest = useRef(value);
  const [sample, setSample] = useState<Value>();
  useEffect(() => {
    latest.current = value;
  });
  useEffect(() => {
    if (millis === undefined) return undefined;
    const timer = setInterval(() => setSample(() => latest.current), millis);
    return () => {
      clearInterval(timer);
      setSample(undefined);
    };
  }, [millis]);
  return millis === undefined ? value : (sample ?? value);
}
