/** The pictures of a handout, and the links beside them. */

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { QrCode, usePrintedPage } from '#ui/kit/links.ts';
import { type Picture, withFonts } from '#ui/kit/pictures.ts';
import paper from './handout.module.css';

/** Without this, the browser rounds each letter's width at the printed size, and words overflow their cells. */
const EXACT_TEXT = '<style>text{text-rendering:geometricPrecision}</style>';

export function PrintedPicture({ picture, label }: { readonly picture: Picture; readonly label: string }): ReactNode {
  const [svg, setSvg] = useState(picture.svg);
  useEffect(() => void withFonts(picture.svg.replace(/<\/svg>$/, `${EXACT_TEXT}</svg>`)).then(setSvg), [picture]);
  const address = useMemo(() => `data:image/svg+xml,${encodeURIComponent(svg)}`, [svg]);
  return <img src={address} alt={label} />;
}

interface LinkProps {
  readonly fragment: string;
  readonly label: string;
}

export function PrintedLink({ fragment, label }: LinkProps): ReactNode {
  return (
    <a href={usePrintedPage() + fragment} target="_blank" rel="noreferrer">
      {label}
    </a>
  );
}

/** The QR code of a longer link is printed larger, so that a phone can still read it. */
const SHORT_LINK = 130;

export function LinkWithCode({ fragment, label }: LinkProps): ReactNode {
  const link = usePrintedPage() + fragment;
  const code = useMemo(() => <QrCode text={link} />, [link]);
  return (
    <div className={paper.link} data-short={link.length <= SHORT_LINK}>
      {code}
      <PrintedLink fragment={fragment} label={label} />
    </div>
  );
}
