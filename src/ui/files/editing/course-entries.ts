import { COURSE, courseFile, saidIn } from '#scenario';
import type { Catalogue } from '#view/text';
import { COURSE_WORDS } from '#view/text';
import type { PickerEntry } from './item-picker.tsx';

type CourseText = (typeof COURSE)[number];

/** The entries for the built-in course. */
export function courseEntries(
  text: Catalogue,
  kinds: readonly CourseText['kind'][],
  add: (item: CourseText) => void,
): readonly PickerEntry[] {
  const items = kinds.flatMap((kind) => COURSE.filter((item) => item.kind === kind));
  return items.flatMap((item) => {
    const file = courseFile(item.id);
    if (file === undefined) return [];
    const summary = (text.language === 'zh' && file.zh.get(file.title)?.[1]) || file.summary;
    // The summary of a misconception is the false belief itself.
    const about = item.kind === 'misconceptions' ? `“${summary}”` : saidIn(file.course.goal ?? '', file, text.language);
    return {
      id: item.id,
      group: COURSE_WORDS[text.language].course.kinds[item.kind],
      title: saidIn(file.title, file, text.language),
      about,
      add: () => add(item),
    };
  });
}
