/** The button that downloads slides for PowerPoint, with its progress and a way to cancel. */
import type { ReactNode } from 'react';
import { Part } from '#session';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save, savedText, useWork } from '#ui/kit/files.ts';
import { fileStem } from '#view/export';
import { EXPORT_WORDS } from '#view/text';
import { CREATE_WORDS } from '../../text/index.ts';
import type { Slide } from './slide.ts';
import type { Png } from './write-pptx.ts';

const WRITER = new Part(() => import('./write-pptx.ts'));
const MEDIA_TYPE = 'application/vnd.openxmlformats-officedocument.presentationml.presentation';
/** Pixels. A picture of this width is sharp on a projector. */
const PNG_WIDTH = 1_800;

interface PowerPointButtonProps {
  readonly title: string;
  /** Undefined until all pictures are drawn. */
  readonly slides: ((signal: AbortSignal) => Promise<readonly Slide[]>) | undefined;
  readonly kind?: 'strong' | 'quiet';
}

export function PowerPointButton({ title, slides, kind = 'quiet' }: PowerPointButtonProps): ReactNode {
  const { create, screen, language } = useWords(CREATE_WORDS);
  const { file } = useWords(EXPORT_WORDS).exports;
  const { powerPoint: words } = create.lecture;
  const { said, busy, say, run, stop } = useWork();
  const download = async (signal: AbortSignal): Promise<void> => {
    say(words.drawing);
    const [writer, content = []] = await Promise.all([WRITER.fetchOrFail().catch(() => undefined), slides?.(signal)]);
    if (writer === undefined) return say(screen.notLoaded.text, true);
    const onProgress = (done: number, total: number): void => void (signal.aborted || say(words.writing(done + 1, total)));
    const options = { title, language: language === 'zh' ? 'zh-CN' : 'en-GB', linkTooLong: words.linkTooLong };
    const bytes = await writer.writePptx(content, { ...options, toPng, onProgress, signal });
    const name = `${fileStem(title)}.pptx`;
    save(name, new Blob([bytes], { type: MEDIA_TYPE }));
    say(screen.sentences([savedText(file, name), ...(content.some(writer.lacksLink) ? [words.lacksLinks] : [])]));
  };
  const cancel = (): void => {
    stop();
    say('');
  };
  return (
    <>
      <Button kind={kind} disabled={slides === undefined} onClick={busy ? cancel : () => void run(download)}>
        {busy ? words.cancel : words.download}
      </Button>
      <span role="status" data-bad={said?.bad}>
        {said?.text}
      </span>
    </>
  );
}

async function toPng(address: string): Promise<Png> {
  const image = Object.assign(new Image(), { src: address });
  await image.decode();
  const [width, height] = [PNG_WIDTH, Math.round((PNG_WIDTH * image.naturalHeight) / image.naturalWidth)];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  canvas.getContext('2d')?.drawImage(image, 0, 0, width, height);
  return { data: canvas.toDataURL('image/png'), width, height };
}
