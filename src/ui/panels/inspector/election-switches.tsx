/** Switches PreVote, leader stickiness and CheckQuorum on the open run. Its commands are repeated, and Undo takes a switch back. */
import { type ReactNode, startTransition, useOptimistic } from 'react';
import { optionConflict } from '#scenario';
import { type ClusterSetup, ignoresRivals } from '#sim';
import { Option } from '../../controls/screens/option.tsx';
import { useSession, useSetup, useText } from '../../session-context.tsx';
import { ELECTION_OPTIONS, type ElectionOption, withElectionOption } from '../../state/commands/election-options.ts';
import { useChallengeRule } from '../../state/stage-scene.ts';
import { changeCluster } from '../rulebook/switching.ts';
import styles from './panels.module.css';

/** Returns the options that have a switch. A challenge and a run from server logs must keep their clusters. */
function useSwitchableOptions(): readonly ElectionOption[] {
  const setup = useSetup();
  const isFixed = useChallengeRule() !== null || setup.logs !== undefined;
  return isFixed ? [] : ELECTION_OPTIONS.filter((option) => optionConflict(withElectionOption(setup, option, true)) === undefined);
}

export function ElectionSwitches(): ReactNode {
  const session = useSession();
  const text = useText();
  const { newCluster: words, screen } = text;
  const options = useSwitchableOptions();
  // A switch stays where it was put while the run is repeated.
  const [shown, show] = useOptimistic(useSetup());
  const switchTo = (option: ElectionOption, isOn: boolean): void =>
    startTransition(async () => {
      const change = (cluster: ClusterSetup): ClusterSetup => withElectionOption(cluster, option, isOn);
      show(change);
      await changeCluster(session, text, change);
    });
  if (options.length === 0) return null;
  return (
    <fieldset className={styles.switches}>
      <legend>{screen.cluster.switches}</legend>
      {options.map((option) => (
        <Option
          key={option}
          label={words[option]}
          hint={words[`${option}Means`]}
          value={option === 'leaderStickiness' ? ignoresRivals(shown) : shown[option]}
          disabled={option === 'leaderStickiness' && shown.checkQuorum}
          onChange={(isOn) => switchTo(option, isOn)}
        />
      ))}
      {shown.algorithm === 'paper' && <p className={styles.hint}>{words.changesAlgorithm}</p>}
    </fieldset>
  );
}
