/** The QR codes of a presentation: the link to the step, and the voting card. */
import { type ReactNode, useEffect, useState } from 'react';
import { currentUrl } from '#page/address.ts';
import { isLocalAddress, linkForStudents } from '#page/student-address.ts';
import { Button } from '#ui/controls/button.tsx';
import { languageOfAddress, namingParameter } from '#ui/kit/language.ts';
import { copyText, LONG_LINK, momentAddress, QrCode } from '#ui/kit/links.ts';
import type { DeckPart, DeckPlace } from '#ui/kit/slides.ts';
import { useSession, useSessionState, useText } from '#ui/session-context.tsx';
import styles from './present.module.css';
import type { PresentedStop } from './presented-lesson.ts';

/** Characters of a link that somebody may want to read, or to type. */
const READABLE = 240;

export function MomentCode(): ReactNode {
  const { share } = useText();
  const { card } = useText().present;
  const session = useSession();
  const [link, setLink] = useState('');
  const cursor = useSessionState((state) => state.cursor);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another step is another link.
  useEffect(() => {
    let wanted = true;
    const lang = languageOfAddress();
    void momentAddress(session, { ...(lang && { lang }), ...namingParameter() }).then((address) => {
      if (wanted) setLink(linkForStudents(address));
    });
    return () => {
      wanted = false;
    };
  }, [session, cursor]);
  return (
    <Code link={link} footer={link !== '' && <CopyLink key={link} link={link} />}>
      {link.length <= READABLE ? link : ''}
      {link.length > LONG_LINK && <small>{share.long}</small>}
      {link !== '' && isLocalAddress(new URL(link)) && <small>{card.localLink}</small>}
    </Code>
  );
}

function CopyLink({ link }: { readonly link: string }): ReactNode {
  const session = useSession();
  const { share } = useText();
  const [isCopied, setCopied] = useState(false);
  const copy = async (): Promise<void> => {
    const isDone = await copyText(link);
    setCopied(isDone);
    if (!isDone) session.store.setState({ notice: { code: 'no-clipboard', detail: '' } });
  };
  return <Button onClick={() => void copy()}>{isCopied ? share.copied : share.copy}</Button>;
}

function cardAddress(): URL {
  const lang = languageOfAddress();
  const url = new URL(linkForStudents(currentUrl().href));
  url.search = new URLSearchParams({ ...(lang && { lang }), card: '' }).toString().replace(/=$/, '');
  url.hash = '';
  return url;
}

export function CardCode(): ReactNode {
  const { card } = useText().present;
  const url = cardAddress();
  return (
    <Code link={url.href} title={card.title}>
      {url.href}
      <small>{isLocalAddress(url) ? card.ownMachine : card.offer}</small>
      <small>{card.notCollected}</small>
    </Code>
  );
}

/** A question about nodes is answered with fingers, and has no choice in quotes. */
function usesCards(part: DeckPart): boolean {
  return part.type === 'lesson' && /^\s*choice\s+["“]|:\s*decision\s+of\b/im.test(part.source);
}

/** `hands`: phones cannot open this page, so a code would not work. */
type Offer = 'code' | 'hands';

/** The voting card is offered with the first question that needs it. */
export function cardOffer({ run, step, isAsked, isAtStop }: PresentedStop, place: DeckPlace | undefined): Offer | undefined {
  const isFirst = isAsked && isAtStop && step === run.steps.find(({ question }) => question?.choices[0]?.node === 0);
  if (!isFirst || place?.deck.parts.slice(0, place.position).some(usesCards)) return undefined;
  return isLocalAddress(cardAddress()) ? 'hands' : 'code';
}

export function CardOffer({ offer }: { readonly offer: Offer }): ReactNode {
  const { present, screen } = useText();
  const { card } = present;
  return (
    <section className={styles.voting} aria-label={card.title}>
      {offer === 'code' && (
        <>
          <h2>{card.title}</h2>
          <QrCode text={cardAddress().href} />
        </>
      )}
      <p>{offer === 'code' ? screen.sentences([card.offer, card.notCollected]) : card.byHands}</p>
    </section>
  );
}

interface CodeProps {
  readonly link: string;
  readonly title?: string;
  /** Under it. */
  readonly children: ReactNode;
  readonly footer?: ReactNode;
}

function Code({ link, title, children, footer }: CodeProps) {
  const { present } = useText();
  return (
    <div className={styles.qr} role="dialog" aria-label={title ?? present.qr}>
      {title !== undefined && <h2>{title}</h2>}
      {link !== '' && <QrCode text={link} />}
      <p>{children}</p>
      {footer}
    </div>
  );
}
