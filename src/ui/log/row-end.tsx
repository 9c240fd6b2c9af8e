/** The columns at the end of the log rows: values, the configuration in use, the row's state, and the indexes as numbers. */

import type { ReactNode } from 'react';
import type { NodeView } from '#sim';
import { type LogGeometry, NUMBER_COLUMN, TAG_COLUMNS, type TagColumn } from '#view/log';
import { textWidth } from '#view/stage';
import { type Mark, type MarkOf, marksOf, markTexts } from '#view/step';
import type { FirstPageCatalogue } from '#view/text';
import { useFirstPageText } from '../session-context.tsx';
import { useIsAsking } from '../state/open-lesson.ts';
import styles from './log-marks.module.css';

/** Returns the tag that a row shows in a column. The progress state yields to any other. */
function tagIn(marks: readonly Mark[], column: TagColumn): MarkOf<'tag'> | undefined {
  const tags = marksOf(marks, 'tag').filter((tag) => tag.column === column);
  return tags.find(({ isProgress }) => !isProgress) ?? tags[0];
}

/** The least widths of the tags' texts. They keep the columns still while the texts change. */
const MIN_WIDTH = { values: 38, members: 52, status: 76 };

/** Returns the columns that have tags, with the width of their texts, most important first. `reservesStatus`: that column is there without tags too. */
export function tagWidths(
  marks: readonly Mark[],
  text: FirstPageCatalogue,
  reservesStatus: boolean,
): readonly (readonly [TagColumn, number])[] {
  const tags = marksOf(marks, 'tag');
  const isStatusNews = tags.some(({ column, isProgress }) => column === 'status' && !isProgress);
  const order: readonly TagColumn[] = isStatusNews ? ['members', 'status', 'values'] : ['members', 'values', 'status'];
  return order.flatMap((column) => {
    const lines = [...new Set(tags.flatMap((tag) => (tag.column === column ? tag.lines(text) : [])))];
    const width = Math.max(MIN_WIDTH[column], ...lines.map((line) => textWidth(line, 12)));
    return lines.length > 0 || (column === 'status' && reservesStatus) ? [[column, width] as const] : [];
  });
}

export function RowEndTitles({
  marks,
  geometry: { tags, numbers },
}: {
  readonly marks: readonly Mark[];
  readonly geometry: LogGeometry;
}): ReactNode {
  const text = useFirstPageText();
  const hasTitle = (column: TagColumn): boolean => column !== 'status' || marksOf(marks, 'tag').some(({ isProgress }) => isProgress);
  return (
    <span className={styles.end} aria-hidden="true">
      {TAG_COLUMNS.map(
        (column) =>
          tags[column] && (
            <span key={column} style={{ width: tags[column] }}>
              {hasTitle(column) && text.marks.columns[column]}
            </span>
          ),
      )}
      {numbers.map((name) => (
        <span key={name} style={{ width: NUMBER_COLUMN }}>
          {text.views.logs.columns[name]}
        </span>
      ))}
    </span>
  );
}

interface RowEndProps {
  readonly node: NodeView;
  /** The marks of this row. */
  readonly marks: readonly Mark[];
  readonly geometry: LogGeometry;
}

export function RowEnd({ node, marks, geometry: { tags, tagFont, numbers, row, lane } }: RowEndProps): ReactNode {
  const text = useFirstPageText();
  const [progress] = marksOf(marks, 'progress');
  const indexes = { commit: node.commit, next: progress?.next, match: progress?.match };
  const label = [
    text.views.logs.commitIndex(node.id, node.commit),
    ...markTexts(
      marks.filter(({ shape }) => ['tag', 'progress', 'check'].includes(shape)),
      text,
    ),
  ].join('; ');
  // The node whose value has just changed may be the answer to a lesson's question.
  const isAsking = useIsAsking();
  const hasTwoLines = row >= 2 * tagFont + 5;
  return (
    // biome-ignore lint/a11y/useSemanticElements: part of the grid.
    <span
      className={styles.end}
      style={{ fontSize: tagFont, height: row - lane }}
      role="gridcell"
      tabIndex={-1}
      aria-label={label}
      title={label}
    >
      {TAG_COLUMNS.map((column) => {
        const tag = tagIn(marks, column);
        const lines = tag?.lines(text) ?? [];
        const shown = hasTwoLines || lines.length < 2 ? lines : [column === 'values' ? `${lines[0]}…` : lines[0]];
        return (
          tags[column] && (
            <span key={column} style={{ width: tags[column] }}>
              {tag && (
                <span className={styles.tag} data-column={column} data-tone={isAsking && tag.tone === 'subject' ? undefined : tag.tone}>
                  {shown.map((line) => (
                    <span key={line}>{line}</span>
                  ))}
                </span>
              )}
            </span>
          )
        );
      })}
      {numbers.map((name) => (
        <span key={name} style={{ width: NUMBER_COLUMN }}>
          {indexes[name]}
        </span>
      ))}
    </span>
  );
}
