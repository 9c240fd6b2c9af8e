/** The selected record: its content, its checksum, and its bytes by field. */
import type { ReactNode } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { Icon } from '#ui/controls/icon.tsx';
import { useWords } from '#ui/feature-text.ts';
import { recordText } from '#view/inspector';
import type { DiskRecord } from '../core/records.ts';
import { DISK_WORDS } from '../text/index.ts';
import type { RecordStatus } from '../view/slots.ts';
import styles from './disk.module.css';

interface RecordDetailProps {
  readonly record: DiskRecord;
  readonly status: RecordStatus;
  readonly onClose: () => void;
}

export function RecordDetail({ record, status, onClose }: RecordDetailProps): ReactNode {
  const text = useWords(DISK_WORDS);
  const { disk, diskView: words } = text;
  const { content, path, offset, bytes, crc, defect } = record;
  const isParsed = record.fields.length > 0;
  const fields = isParsed ? record.fields : [{ name: 'data', from: 0, to: bytes.length } as const];
  const facts = [path, disk.hex(offset, bytes.length), isParsed && words.checksum(crc.toString(16).padStart(8, '0')), words.status[status]];
  return (
    <div className={styles.detail}>
      <div className={styles.heading}>
        <h3>{content === undefined ? words.status[status] : `${defect ? words.written : ''}${recordText(text, content)}`}</h3>
        <Button kind="icon" data-low="" label={words.close} onClick={onClose}>
          <Icon name="close" size={16} />
        </Button>
      </div>
      <p>{facts.filter(Boolean).join(' · ')}</p>
      <dl>
        {fields.map(({ name, from, to }) => (
          <div key={name}>
            <dt>{disk.field[name]}</dt>
            <dd>
              <Bytes bytes={bytes.subarray(from, to)} original={record.original?.subarray(from, to)} />
            </dd>
          </div>
        ))}
      </dl>
    </div>
  );
}

/** Marks the range that differs from what was written. */
function Bytes({ bytes, original = bytes }: { readonly bytes: Uint8Array; readonly original: Uint8Array | undefined }): ReactNode {
  const hex = (from: number, to?: number): string =>
    Array.from(bytes.subarray(from, to), (byte) => byte.toString(16).padStart(2, '0')).join(' ');
  const differs = (byte: number, i: number): boolean => byte !== original[i];
  const [start, end] = [bytes.findIndex(differs), bytes.findLastIndex(differs) + 1];
  if (start < 0) return hex(0);
  return (
    <>
      {hex(0, start)} <mark>{hex(start, end)}</mark> {hex(end)}
    </>
  );
}
