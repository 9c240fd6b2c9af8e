/** A user's lecture whose slides tell the stories that they link to. The built-in lectures have only optional links. */
import type { Page } from 'playwright/test';
import { deflate } from '#scenario';

const RESTRICTION = `A node [denies its vote](#rule-election-restriction) to an outdated log. The [later term wins](#rule-last-term).

![Node 2 denies its vote.](picture:with-election-restriction)
![Node 3 has won.](picture:without-election-restriction)`;

const SLIDES = [
  ['The election restriction', RESTRICTION],
  [
    'Terms',
    'A node adopts a [higher term](#rule-step-down), and rejects a [lower term](#rule-lower-term). It [votes once](#rule-one-vote).',
  ],
  ['Summary', 'Terms order the leaders.'],
];

export async function presentOwnLecture(page: Page, part: number): Promise<void> {
  const parts = SLIDES.map(([title, text]) => ({ type: 'slide', title, text }));
  const lecture = await deflate(JSON.stringify({ version: 2, title: 'Voting', parts }));
  await page.goto(`./#?screen=present&from=lecture&lecture=${lecture}&item=${part}`);
  await page.getByText(`Part ${part} of `).waitFor();
}
