/** The address of this page for links on paper. */
import { currentUrl } from '#page/address.ts';
import { linkForStudents, studentAddress } from '#page/student-address.ts';
import { useText } from '../../session-context.tsx';
import { addressOf } from './moment.ts';

/** Its query differs from this page's, because a PDF loses links to fragments of the printed page itself. */
export function usePrintedPage(): string {
  const { language } = useText();
  return linkForStudents(addressOf('', currentUrl().search === '' ? { lang: language } : {}), studentAddress.use());
}
