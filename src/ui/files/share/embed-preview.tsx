/** The preview of an embed, which is the embed itself. */
import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import type { FrameNumber } from '#sim';
import { useText } from '../../session-context.tsx';
import { heightOf, SANDBOX } from './embed-html.ts';
import styles from './share.module.css';

/** Milliseconds for which the address must stay the same before the frame loads it, so that typing a title does not reload it. */
const SETTLING_TIME = 400;

export interface FigureRange {
  readonly from: FrameNumber;
  readonly to: FrameNumber;
}

interface EmbedPreviewProps {
  readonly address: string;
  /** In pixels. */
  readonly width: number;
  /** Receives the steps that the figure at the present address spans. */
  readonly onReady: (range: FigureRange) => void;
}

export function EmbedPreview({ address, width, onReady }: EmbedPreviewProps): ReactNode {
  const frame = useRef<HTMLIFrameElement>(null);
  const [loaded, setLoaded] = useState(address);
  useEffect(() => {
    const timer = setTimeout(() => setLoaded(address), SETTLING_TIME);
    return () => clearTimeout(timer);
  }, [address]);
  const hear = useEffectEvent(({ source, data }: MessageEvent<FigureRange & { readonly type: string }>) => {
    if (source === frame.current?.contentWindow && data.type === 'ready' && loaded === address) onReady(data);
  });
  useEffect(() => {
    addEventListener('message', hear);
    return () => removeEventListener('message', hear);
  }, []);
  // The code may name the published copy, which the page's policy does not let it load.
  const { search, hash } = new URL(loaded);
  return (
    <iframe
      key={loaded}
      ref={frame}
      className={styles.preview}
      src={new URL(`./${search}${hash}`, currentUrl()).href}
      title={useText().share.figure.preview}
      width={width}
      height={heightOf(loaded)}
      referrerPolicy="origin"
      sandbox={SANDBOX}
    />
  );
}
