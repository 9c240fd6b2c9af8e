/** The module that the page loads when an experiment is first shown. */
export { ExperimentEmbed } from './embed.tsx';
export { ExperimentScreen } from './screen.tsx';
export { SLIDES } from './slide.tsx';
