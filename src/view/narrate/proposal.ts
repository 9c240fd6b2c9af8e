/** Narrates a leader that appends a proposal. */
import { lastIndexOf } from '#sim';
import { appended, commitText, leaderName, type Narration, type Scene, sentNow, writeName } from './scene.ts';
import { sentences } from './terms.ts';

/** Returns undefined if the node has appended nothing. */
export function proposalResult(scene: Scene): Pick<Narration, 'result' | 'effect'> | undefined {
  const { t, id, frame, after, text } = scene;
  const fresh = appended(scene);
  if (fresh === undefined || after === undefined) return undefined;
  const sent = sentNow(frame, id).filter(({ copyOf, message }) => copyOf === 0 && message.entries.at(-1)?.index === lastIndexOf(after.log));
  const probed = after.progress.filter(
    (peer) => peer.state === 'StateProbe' && peer.paused && sent.every(({ message }) => message.to !== peer.id),
  );
  const isCut = (peer: number): boolean => frame.links.some(({ from, to, cut }) => cut && from === id && to === peer);
  const lost = sent.filter(({ lostBy }) => lostBy === 'cut').map(({ message }) => message.to);
  const blocked = lost.length === 0 ? [] : [...lost, ...probed.map((peer) => peer.id).filter(isCut)].sort((a, b) => a - b);
  const write = writeName(scene, fresh.from, fresh.to);
  return {
    result: t.proposes(leaderName(scene), fresh.from, fresh.to, sent.length, after.progress.filter((peer) => peer.id !== id).length, write),
    effect: sentences(
      scene,
      commitText(scene) ?? text.reasons.awaitsMajority(),
      blocked.length > 0 ? text.reasons.cutOff(blocked) : undefined,
      sent.length > 0 && probed.length > 0 ? text.reasons.probing(probed.map((peer) => peer.id)) : undefined,
    ),
  };
}
