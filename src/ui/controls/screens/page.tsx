/** A page around the laboratory: its title, lead and actions, its content, and optional contents at the side. */
import { type ComponentProps, Fragment, type ReactNode } from 'react';
import { useText } from '../../session-context.tsx';
import { useHasRoomForContents } from '../../state/layout.ts';
import { useNamePage } from '../../state/page-name.ts';
import { Contents, ContentsButton } from './contents.tsx';
import styles from './page.module.css';
import { type LinkTarget, PageLink } from './page-link.tsx';
import { ScreenPage } from './screen-page.tsx';
import { Row } from './section.tsx';

interface PageHeadProps {
  readonly title: ReactNode;
  /** The line above the title, usually `Crumbs`. */
  readonly above?: ReactNode;
  readonly lead?: ReactNode;
  readonly actions?: ReactNode;
  /** False if the content has its own title on paper, as a handout has. */
  readonly printsHead?: boolean;
}

interface PageProps extends PageHeadProps, Omit<ComponentProps<typeof ScreenPage>, 'title' | 'label'> {
  /** The accessible name. By default it is the title, which then also names the browser's tab. */
  readonly label?: string;
  /** `ContentsGroup`s. In a narrow window they open from a button. */
  readonly contents?: ReactNode;
  /** Narrows the column to a comfortable length of line. */
  readonly isProse?: boolean;
}

export function Page({
  title,
  above,
  lead,
  actions,
  printsHead = true,
  label,
  contents,
  isProse = false,
  className = '',
  children,
  ...rest
}: PageProps): ReactNode {
  const hasRoom = useHasRoomForContents();
  const name = label ?? (typeof title === 'string' ? title : '');
  useNamePage(label === undefined ? name || undefined : undefined);
  return (
    <div className={styles.layout} data-density="roomy">
      {contents !== undefined && hasRoom && <Contents className={styles.side}>{contents}</Contents>}
      <ScreenPage label={name} className={`${styles.page} ${className}`} {...rest}>
        {contents !== undefined && !hasRoom && <ContentsButton>{contents}</ContentsButton>}
        <div className={styles.column} data-prose={isProse}>
          <PageHead title={title} above={above} lead={lead} actions={actions} printsHead={printsHead} />
          {children}
        </div>
      </ScreenPage>
    </div>
  );
}

function PageHead({ title, above, lead, actions, printsHead }: PageHeadProps): ReactNode {
  return (
    <div className={styles.head} data-paper={printsHead ? undefined : 'no'}>
      <div className={styles.titles}>
        {above && <div className={styles.above}>{above}</div>}
        <h1>{title}</h1>
        {lead && <p className={styles.lead}>{lead}</p>}
      </div>
      {actions && <Row data-paper="no">{actions}</Row>}
    </div>
  );
}

interface CrumbsProps {
  /** The pages above this one, from the highest. */
  readonly parents: readonly (LinkTarget & { readonly title: string })[];
  /** Describes this page. */
  readonly children?: ReactNode;
}

/** A page's way back. */
export function Crumbs({ parents, children }: CrumbsProps): ReactNode {
  const { backTo } = useText().screen.top;
  return (
    <p className={styles.crumbs}>
      {parents.map(({ title, ...target }) => (
        <Fragment key={title}>
          <PageLink aria-label={backTo(title)} {...target}>
            {title}
          </PageLink>
          <span aria-hidden="true"> › </span>
        </Fragment>
      ))}
      {children}
    </p>
  );
}
