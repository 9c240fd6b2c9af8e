/** The pictures of a handout, and the links beside them. */

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { QrCode, usePrintedPage } from '#ui/kit/links.ts';
import { type Picture, withFonts } from '#ui/kit/pictures.ts';
import paper from './handout.module.css';

/** Without this, the browser rounds each letter's width at the printed size, and words overflow their cells. */
const EXACT_TEXT = '<style>text{text-rendering:geometricPrecision}</style>';

const dataAddress = (svg: string): string => `data:image/svg+xml,${encodeURIComponent(svg)}`;

/** Returns the picture with its fonts, as the source of an image. */
export async function imageAddress({ svg }: Picture): Promise<string> {
  return dataAddress(await withFonts(svg.replace(/<\/svg>$/, `${EXACT_TEXT}</svg>`)));
}

export function PrintedPicture({ picture, label }: { readonly picture: Picture; readonly label: string }): ReactNode {
  const [address, setAddress] = useState(() => dataAddress(picture.svg));
  useEffect(() => void imageAddress(picture).then(setAddress), [picture]);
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
