/** The place where a page takes the user's files. */
import { type ComponentProps, type DragEvent, type ReactNode, useState } from 'react';
import { Icon } from '../icon.tsx';
import styles from './drop-zone.module.css';
import { Heading, Note, Row } from './section.tsx';

const FILE_ICON = 'M11.500 2H4.500v16h11V6zv4h4M7.500 10.500h5M7.500 13.800h5';

interface DropZoneProps {
  readonly title: string;
  /** Says which files are accepted. */
  readonly text: ReactNode;
  readonly onDrop: (dropped: DataTransfer) => void;
  /** The line below the zone: a note at its start, and links at its end. */
  readonly note?: ReactNode;
  readonly links?: ReactNode;
  /** The ways to give files without dragging, or the progress of reading them. */
  readonly children: ReactNode;
}

export function DropZone({ title, text, onDrop, note, links, children }: DropZoneProps): ReactNode {
  const [isOver, setOver] = useState(false);
  const take = (event: DragEvent): void => {
    event.preventDefault();
    setOver(event.type === 'dragover');
    if (event.type === 'drop') onDrop(event.dataTransfer);
  };
  return (
    <div>
      <section className={styles.zone} aria-label={title} data-over={isOver} onDragOver={take} onDragLeave={take} onDrop={take}>
        <Icon path={FILE_ICON} size={28} />
        <Heading>{title}</Heading>
        <Note>{text}</Note>
        <Row className={styles.ways}>{children}</Row>
      </section>
      <div className={styles.footnote}>
        <Note>{note}</Note>
        {links}
      </div>
    </div>
  );
}

/** A field of a drop zone that passes on what is pasted, and stays empty. */
export function PasteField({ label, onPaste }: { readonly label: string } & Pick<ComponentProps<'textarea'>, 'onPaste'>): ReactNode {
  return (
    <textarea
      className={styles.paste}
      rows={1}
      aria-label={label}
      placeholder={label}
      value=""
      onChange={() => undefined}
      onPaste={onPaste}
    />
  );
}
