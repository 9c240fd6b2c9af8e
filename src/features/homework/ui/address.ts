/** The address of the page without its query and fragment, which links start with. */
export function pageAddress(): string {
  return `${location.origin}${location.pathname}`;
}
