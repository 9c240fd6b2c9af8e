/** The row under the picture: controls to go through the substeps of the event. Their sentences go to the narration. */

import type { ReactNode } from 'react';
import { isMoving } from '#session';
import type { Frame } from '#sim';
import { Button, TextButton } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { lookInside, NodeChooser, useCountsSubsteps, useInside } from '#ui/kit/ring.ts';
import { useNarrateSubstep } from '#ui/kit/run.ts';
import { useSession, useSessionState, useSetup } from '#ui/session-context.tsx';
import { stopName, WRITE_STEPS, type WritePath } from '../core/index.ts';
import { INSIDE_WORDS } from '../text/index.ts';
import { stepSentence } from '../view/index.ts';
import { follow, goToStop, type ShownSubstep, useFollows, type WritePathPosition } from './place.ts';
import styles from './substeps.module.css';

interface SubstepsProps {
  readonly shown: ShownSubstep;
  /** The substep's position on the path of a write, if it is on one. */
  readonly position: WritePathPosition | undefined;
  /** Moves one substep forwards or backwards. */
  readonly walk: (by: 1 | -1) => boolean;
  /** A line above the count of substeps. */
  readonly heading: ReactNode;
}

export function Substeps({ shown: { frame, steps, at, isScene, reading }, position, walk, heading }: SubstepsProps) {
  const text = useWords(INSIDE_WORDS);
  const { inside: words } = text;
  const session = useSession();
  const isAsync = useSetup().asyncStorageWrites;
  const follows = useFollows();
  const node = useInside();
  const isHere = steps.length > 0;
  const playing = useSessionState(isMoving);
  // For a crash or a disk fault, the narration of the whole event is more exact than a substep's sentence.
  const isNarrated = isHere && !playing && steps[at]?.kind !== 'stop' && steps[at]?.kind !== 'disk';
  const sentence = isNarrated ? stepSentence(steps, at, frame, text, isAsync, reading?.trace) : undefined;
  useNarrateSubstep(sentence && { headline: words.atNode(node, sentence.what), reason: sentence.why, isScene });
  const stop = follows ? position?.path.stops[position.at] : undefined;
  const count = position && stop ? words.step(stopName(position.path, stop), WRITE_STEPS) : words.substep(at + 1, steps.length);
  const hasCount = useCountsSubsteps();
  return (
    <section className={styles.substeps} aria-label={words.steps}>
      <NodeChooser node={node} />
      <div className={styles.count}>
        {heading}
        <span>{isHere ? hasCount && count : words.elsewhere}</span> {!isHere && <GoToNodeButton frame={frame} />}
      </div>
      <div className={styles.walk} data-moves-run="">
        {position === undefined || stop === undefined ? (
          <Dots
            names={steps.map((_step, i) =>
              words.stepName(i + 1, steps.length, stepSentence(steps, i, frame, text, isAsync, reading?.trace).what),
            )}
            at={at}
            onGo={(i) => session.chooseSubstep(frame.number, i)}
          />
        ) : (
          <WritePathDots path={position.path} at={stop.number - 1} />
        )}
        <Button kind="icon" data-low="" label={words.previous} onClick={() => walk(-1)}>
          <Icon name="left" />
        </Button>
        <Button kind="icon" data-low="" label={words.next} onClick={() => walk(1)}>
          <Icon name="right" />
        </Button>
        {position !== undefined && (
          <label className={styles.follow} title={words.followHint}>
            <input type="checkbox" checked={follows} onChange={({ target }) => follow(session, target.checked)} />
            {words.follow}
          </label>
        )}
      </div>
    </section>
  );
}

/** A button that switches the view to the node in which the event happens. */
function GoToNodeButton({ frame: { event } }: { readonly frame: Frame }) {
  const session = useSession();
  const { inside: words } = useWords(INSIDE_WORDS);
  if (event.type === 'origin' || event.node === 0) return null;
  return (
    <TextButton data-low="" data-paper="no" onClick={() => lookInside(session, event.node)}>
      {words.goThere(event.node)}
    </TextButton>
  );
}

/** Shows a dot for each of the 13 steps of a write. The dots of steps that the path has not reached are disabled. */
function WritePathDots({ path: { stops }, at }: { readonly path: WritePath; readonly at: number }) {
  const session = useSession();
  const { inside: words } = useWords(INSIDE_WORDS);
  const names = Array.from({ length: WRITE_STEPS }, (_, i) => words.step(`${i + 1}`, WRITE_STEPS));
  const stopOf = (i: number) => stops.find(({ number }) => number === i + 1);
  return (
    <Dots
      names={names}
      at={at}
      isThere={(i) => stopOf(i) !== undefined}
      onGo={(i) => {
        const stop = stopOf(i);
        if (stop !== undefined) goToStop(session, stop);
      }}
    />
  );
}

interface DotsProps {
  readonly names: readonly string[];
  readonly at: number;
  /** Returns false for a dot that is disabled. */
  readonly isThere?: (i: number) => boolean;
  readonly onGo: (i: number) => void;
}

function Dots({ names, at, isThere, onGo }: DotsProps) {
  return (
    <ol className={styles.dots}>
      {names.map((name, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a step is identified only by its position.
        <li key={i}>
          <button
            type="button"
            data-low=""
            aria-label={name}
            title={name}
            aria-current={i === at ? 'step' : undefined}
            data-done={i < at}
            disabled={isThere?.(i) === false}
            onClick={() => onGo(i)}
          />
        </li>
      ))}
    </ol>
  );
}
