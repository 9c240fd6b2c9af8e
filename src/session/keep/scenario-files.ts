/** The chunk for links that need a scenario file to be read: a user's lesson, or a preset with another seed. */
export { decodeLessonPath, PresetSource } from '#scenario';
