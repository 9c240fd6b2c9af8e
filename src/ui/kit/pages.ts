/** The parts from which every page is built. */
export { Card, Cards } from '../controls/screens/card.tsx';
export { DropZone, PasteField } from '../controls/screens/drop-zone.tsx';
export { Field } from '../controls/screens/field.tsx';
export { Crumbs, Page } from '../controls/screens/page.tsx';
export { Alert, Box, Heading, Note, Row, Section } from '../controls/screens/section.tsx';
export { SplitDialog } from '../controls/screens/split-dialog.tsx';
export { Table } from '../controls/screens/table.tsx';
