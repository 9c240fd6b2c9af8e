/** The tags from which a chat builds the preview of a link. */
import { PREVIEW } from './preview-picture.ts';

export interface Preview {
  readonly title: string;
  readonly description: string;
  /** The picture's address, which is absolute if the site's address is known. */
  readonly image: string;
}

/** Returns the attributes of each <meta> element. */
export function tagsOf({ title, description, image }: Preview): readonly Readonly<Record<string, string>>[] {
  return [
    { property: 'og:type', content: 'website' },
    { property: 'og:site_name', content: 'Flotilla' },
    { property: 'og:title', content: title },
    { property: 'og:description', content: description },
    { property: 'og:image', content: image },
    { property: 'og:image:width', content: `${PREVIEW.width}` },
    { property: 'og:image:height', content: `${PREVIEW.height}` },
    { name: 'twitter:card', content: 'summary_large_image' },
  ];
}
