/** The parts that editors share: undo, deleting work, unsaved input, and the picker for adding an item. */
export { deleteWork, useDeletions } from '../editing/deleted-work.ts';
export { type DraftHistory, historyOf } from '../editing/draft-history.ts';
export { courseEntries, ItemPicker, type PickerEntry } from '../editing/item-picker.tsx';
export { moveItem } from '../editing/move-item.ts';
export { UndoButtons, undoActions, useUndoKeys } from '../editing/undo.tsx';
export { useHasUnsavedInput, useUnsavedInput } from '../editing/unsaved-input.ts';
export { WorkElsewhere } from '../editing/work-elsewhere.tsx';
