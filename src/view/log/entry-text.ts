/** What an entry's command says, for people. */

import { decodeRequest, decodeSplit, nameRequest } from '#node';
import type { Entry } from '#raft';
import type { Catalogue } from '../text/catalogue.ts';
import { opText } from './request-text.ts';
import { entryGlyph } from './rows.ts';

export function entryText(text: Catalogue, entry: Entry): string {
  switch (entryGlyph(entry)) {
    case 'empty':
      return text.screen.log.emptyEntry;
    case 'config':
      return text.screen.log.config;
    default: {
      const request = entry.data === undefined ? undefined : decodeRequest(entry.data);
      if (request !== undefined) return opText(text, request.op);
      const split = decodeSplit(entry.data);
      if (split !== undefined) return text.screen.log.split(split.key);
      return (entry.data && nameRequest(entry.data)) || text.screen.log.unknown;
    }
  }
}
