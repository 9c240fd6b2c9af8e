export { CourseSection } from './course-section.tsx';
export { Panel } from './panel.tsx';
export { Rules } from './rules.tsx';
