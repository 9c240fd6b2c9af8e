export { CourseSection } from './course-section.tsx';
export { Rules } from './rules.tsx';
