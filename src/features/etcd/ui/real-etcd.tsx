/** The members of the lab as data directories that a real etcd starts from. */

import { useState } from 'react';
import { writeTar } from '#session';
import { entryAt, type Frame, lastIndexOf, type NodeView } from '#sim';
import { Button } from '#ui/controls/button.tsx';
import { useWords } from '#ui/feature-text.ts';
import { save } from '#ui/kit/files.ts';
import { Alert, Note, Row } from '#ui/kit/pages.ts';
import { useFrame } from '#ui/session-context.tsx';
import { realDirectory, startCommands } from '../core/index.ts';
import { ETCD_WORDS } from '../text/index.ts';
import type { EtcdHistory } from '../view/index.ts';
import styles from './etcd.module.css';
import { useEtcdHistory } from './use-etcd.ts';

export function RealEtcd() {
  const { etcd: words } = useWords(ETCD_WORDS);
  const frame = useFrame();
  const history = useEtcdHistory();
  const [isRefused, setRefused] = useState(false);
  const members = exportedMembers(frame);
  const download = () => {
    const files = archived(members, history);
    setRefused(files === undefined);
    if (files !== undefined) save('etcd-members.tar', writeTar(files));
  };
  return (
    <div className={styles.panel}>
      <p>{words.realMeans}</p>
      <Row>
        <Button kind="strong" onClick={download}>
          {words.download}
        </Button>
      </Row>
      {isRefused && <Alert>{words.noReal}</Alert>}
      <Note>{words.commands}</Note>
      <pre className={styles.commands}>{startCommands(members.map(({ id }) => id)).join('\n')}</pre>
    </div>
  );
}

/** The current members of the cluster that has applied the most entries. */
function exportedMembers({ nodes }: Frame): Frame['nodes'] {
  const [newest] = nodes.toSorted((a, b) => b.applied - a.applied);
  const ids = [...(newest?.conf.voters ?? []), ...(newest?.conf.learners ?? [])];
  return nodes.filter(({ id, log, cluster }) => lastIndexOf(log) > 0 && cluster === newest?.cluster && ids.includes(id));
}

type Archived = readonly { readonly path: string; readonly bytes: Uint8Array }[];

function archived(members: Frame['nodes'], history: EtcdHistory): Archived | undefined {
  const directories = members.map((node) => {
    const log = logOf(node, history);
    const files = log && realDirectory(node.id, log, node);
    return files?.map(({ path, bytes }) => ({ path: `n${node.id}/member/${path}`, bytes }));
  });
  return directories.every((files) => files !== undefined) ? directories.flat() : undefined;
}

/** From the first entry on, also where the member has only a snapshot of them; undefined: they are nowhere. */
function logOf({ log, cluster }: NodeView, { clusters }: EtcdHistory) {
  const committed = clusters.get(cluster ?? 0)?.committed ?? [];
  const entries = Array.from({ length: lastIndexOf(log) }, (_, i) => entryAt(log, i + 1) ?? committed[i]);
  return entries.every((entry, i) => entry?.index === i + 1) ? entries.flatMap((entry) => entry ?? []) : undefined;
}
