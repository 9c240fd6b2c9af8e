/** The functions that describe one step. They need the complete catalogue, so they are loaded after the first page too. */
export { narrate } from '#view/narrate';
export { heldReason, keyStepText, lostWriteText, stepText } from '#view/story';
