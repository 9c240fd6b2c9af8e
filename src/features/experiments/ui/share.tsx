/** Shares an experiment as a link, an embed or a file. */

import { type ReactNode, useState } from 'react';
import { hrefOf, useRoute } from '#page/route.ts';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { useWords } from '#ui/feature-text.ts';
import { DownloadHint, save } from '#ui/kit/files.ts';
import { addressOf, copyText, embedHtml, LocalAddress, LongLinkWarning } from '#ui/kit/links.ts';
import { pngOf } from '#ui/kit/pictures.ts';
import { BYTE_ORDER_MARK, fileStem } from '#view/export';
import { editedText } from '../core/address.ts';
import { openExperiment } from '../core/open.ts';
import { EXPERIMENT_WORDS } from '../text/index.ts';
import { plotPicture } from '../view/plot.ts';
import { describe, resultCsv } from '../view/report.ts';
import styles from './experiments.module.css';
import { pick } from './launch.ts';
import type { PlotState } from './plot-state.ts';
import { Progress } from './status.tsx';

export function ShareDialog({ job, report, isLogarithmic, onClose }: PlotState & { readonly onClose: () => void }): ReactNode {
  const { experiments: words, screen, language } = useWords(EXPERIMENT_WORDS);
  const { parameters } = useRoute();
  const fragment = hrefOf({ screen: 'experiment', parameters: pick(parameters, 'id', 'file', 'runs', 'measure', 'axis', 'point') });
  const link = linkForStudents(addressOf(fragment, {}), studentAddress.use());
  const { title } = describe(report.open, language);
  const count = report.result.trialCount;
  const stem = fileStem(title) + (count < job.total ? `-${count}-of-${job.total}-runs` : '');
  const [message, setMessage] = useState('');
  const savePng = async (): Promise<void> => {
    const png = await pngOf(plotPicture(report, isLogarithmic));
    if (png === undefined) setMessage(words.noPng);
    else save(`${stem}.png`, png);
  };
  const saveText = (): void => {
    const text = editedText(parameters.draft, report.open.source);
    const edited = openExperiment(text);
    save(`${fileStem('file' in edited ? describe(edited, language).title : title)}.raft`, text);
  };
  const texts = { [words.copyLink]: link, [words.copyEmbed]: embedHtml(link, title) };
  return (
    <Dialog title={screen.top.share} onClose={onClose}>
      <div className={styles.share}>
        {parameters.draft !== undefined && <p>{words.notRun}</p>}
        {Object.entries(texts).map(([label, value]) => (
          <div key={label} className={styles.row}>
            <input readOnly value={value} aria-label={label} onFocus={({ target }) => target.select()} />
            <Button
              kind={value === link ? 'strong' : 'quiet'}
              onClick={() => void copyText(value).then((ok) => setMessage(ok ? words.copied : words.notCopied))}
            >
              {label}
            </Button>
          </div>
        ))}
        <LocalAddress />
        <Progress job={job} />
        <div className={styles.row}>
          <Button onClick={() => save(`${stem}.svg`, plotPicture(report, isLogarithmic).svg, 'image/svg+xml')}>{words.save('SVG')}</Button>
          <Button onClick={() => void savePng()}>{words.save('PNG')}</Button>
          <Button onClick={() => save(`${stem}.csv`, BYTE_ORDER_MARK + resultCsv(report.result), 'text/csv')}>{words.save('CSV')}</Button>
          <Button onClick={saveText}>{words.save('.raft')}</Button>
        </div>
        <p className={styles.note}>{report.csvColumns}</p>
        <DownloadHint />
        <p role="status">
          {message}
          <LongLinkWarning link={link} />
        </p>
      </div>
    </Dialog>
  );
}
