/** Share's second segment: the choices of a figure, its code, and its preview. */
import { type ReactNode, useState } from 'react';
import { FRAGMENT_LIMIT } from '#scenario';
import { type FrameNumber, LIMITS } from '#sim';
import { Button } from '../../controls/button.tsx';
import { Dialog } from '../../controls/dialog.tsx';
import { NumberInput } from '../../controls/number-input.tsx';
import { Segmented } from '../../controls/segmented.tsx';
import { useSessionState, useText } from '../../session-context.tsx';
import { useIsNarrow } from '../../state/layout.ts';
import { scenarioWords } from '../../state/library.ts';
import { useRunTitle } from '../use-run-title.ts';
import { copyText } from './copy.ts';
import { embedAddress, embedHtml, type FigureChoices, oembedJson } from './embed-html.ts';
import { EmbedPreview, type FigureRange } from './embed-preview.tsx';
import { LocalAddress } from './local-address.tsx';
import { isTooLong } from './moment.ts';
import { OpeningChoice, TitleField } from './run-fields.tsx';
import styles from './share.module.css';
import { Option } from './use-moment.tsx';

/** The widths of the preview, in pixels: an article's column on a laptop, and a small phone. */
const WIDTHS = { laptop: 680, phone: 360 } as const;

export interface EmbedState {
  readonly choices: FigureChoices;
  /** The figure opens at its first step, and not at the step that is shown. */
  readonly opensAtStart: boolean;
  /** The steps that the figure spans by itself. The preview reports them. */
  readonly automatic?: FigureRange | undefined;
}

interface EmbedDialogProps {
  readonly title: string;
  readonly segments: ReactNode;
  /** Empty until it is known. */
  readonly link: string;
  /** A lesson has its own title, steps and commands. */
  readonly isLesson: boolean;
  readonly state: EmbedState;
  readonly onChange: (change: Partial<EmbedState>) => void;
  /** The options that links have too. */
  readonly options: ReactNode;
  readonly onClose: () => void;
}

export function EmbedDialog({ title, segments, link, isLesson, state, onChange, options, onClose }: EmbedDialogProps): ReactNode {
  const { share } = useText();
  const [device, setDevice] = useState<keyof typeof WIDTHS>(useIsNarrow() ? 'phone' : 'laptop');
  const choices = isLesson ? { act: state.choices.act, views: state.choices.views } : state.choices;
  // The author may choose before the first preview is ready, and opening at the start needs that preview's range.
  const isUnchosen = choices.to === undefined && !state.opensAtStart;
  const isAutomatic = !isLesson && choices.from === undefined && (isUnchosen || state.automatic === undefined);
  const isUsable = link !== '' && !isTooLong(link);
  return (
    <Dialog title={title} tools={segments} onClose={onClose} className={styles.embedding}>
      <div className={styles.embed}>
        <div className={styles.choices}>
          {!isLesson && <TitleField />}
          {!isLesson && <RangeFields state={state} onChange={onChange} />}
          {(['act', 'views'] as const).map((choice) => (
            <Option
              key={choice}
              label={share.figure[choice]}
              on={choices[choice]}
              onChange={() => onChange({ choices: { ...state.choices, [choice]: !choices[choice] } })}
            />
          ))}
          {options}
          {isUsable && <Code link={link} choices={choices} />}
          {link !== '' && !isUsable && <p role="alert">{share.tooLong(link.length, FRAGMENT_LIMIT)}</p>}
          <LocalAddress />
        </div>
        <div className={styles.previewed}>
          {isUsable && (
            <EmbedPreview
              address={embedAddress(link, choices)}
              width={WIDTHS[device]}
              onReady={({ from, to }) => isAutomatic && onChange({ automatic: { from, to } })}
            />
          )}
          <Segmented
            label={share.figure.width}
            segments={(['laptop', 'phone'] as const).map((value) => ({ value, content: share.figure[value] }))}
            chosen={device}
            onChoose={setDevice}
          />
        </div>
      </div>
    </Dialog>
  );
}

/** An empty field leaves its step to the figure, and shows that step as its placeholder. */
function RangeFields({ state: { choices, automatic, opensAtStart }, onChange }: Pick<EmbedDialogProps, 'state' | 'onChange'>): ReactNode {
  const words = useText().share.figure;
  const ranges = { from: { most: choices.to ?? LIMITS.frames }, to: { least: choices.from ?? 0, most: LIMITS.frames } };
  const choose = (end: keyof FigureRange, step: FrameNumber | undefined): void => onChange({ choices: { ...choices, [end]: step } });
  return (
    <>
      <div className={styles.range} data-number-alerts="">
        {(['from', 'to'] as const).map((end) => (
          <label key={end} className={styles.title}>
            {words[end]}
            <NumberInput
              name={words[end]}
              value={choices[end]}
              placeholder={`${automatic?.[end] ?? ''}`}
              range={ranges[end]}
              onChange={(step) => choose(end, step)}
              onClear={() => choose(end, undefined)}
            />
          </label>
        ))}
      </div>
      <OpeningChoice words={words.opens} opensAtStart={opensAtStart} onChoose={(chosen) => onChange({ opensAtStart: chosen })} />
    </>
  );
}

function Code({ link, choices }: { readonly link: string; readonly choices: FigureChoices }): ReactNode {
  const text = useText();
  const { share } = text;
  const name = useSessionState((state) => state.name);
  const title = useRunTitle() ?? scenarioWords(text, name).title;
  const [isOembed, setOembed] = useState(false);
  const [copy, setCopy] = useState<{ readonly code: string; readonly isDone: boolean }>();
  const code = (isOembed ? oembedJson : embedHtml)(link, share.embedTitle(title), choices);
  return (
    <>
      <textarea
        className={styles.code}
        readOnly
        rows={2}
        value={code}
        aria-label={isOembed ? share.oembedCode : share.embedCode}
        onFocus={(event) => event.target.select()}
      />
      <div className={styles.ways}>
        <Button kind="strong" onClick={() => void copyText(code).then((isDone) => setCopy({ code, isDone }))}>
          {share.copyCode}
        </Button>
        <Button aria-pressed={isOembed} onClick={() => setOembed(!isOembed)}>
          {share.oembed}
        </Button>
        <p className={styles.said} role="status">
          {copy?.code === code && (copy.isDone ? share.codeCopied : share.copyCodeByHand)}
        </p>
      </div>
    </>
  );
}
