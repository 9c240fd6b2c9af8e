/** The parts that editors share: undo, deleting work, unsaved input, and the picker for adding an item. */
export { courseEntries } from '../files/editing/course-entries.ts';
export { deleteWork, useDeletions } from '../files/editing/deleted-work.ts';
export { type DraftHistory, historyOf } from '../files/editing/draft-history.ts';
export { ItemPicker, type PickerEntry } from '../files/editing/item-picker.tsx';
export { moveItem } from '../files/editing/move-item.ts';
export { UndoButtons, undoActions, useUndoKeys } from '../files/editing/undo.tsx';
export { useHasUnsavedInput, useUnsavedInput } from '../files/editing/unsaved-input.ts';
export { useIsElsewhere, WorkElsewhere } from '../files/editing/work-elsewhere.tsx';
