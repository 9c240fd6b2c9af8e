export { CourseSection } from './course-section.tsx';
export { RuleList } from './rule-list.tsx';
export { Rules } from './rules.tsx';
