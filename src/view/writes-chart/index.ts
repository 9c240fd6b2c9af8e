/** The chart of the steady writes: its figures, its shapes and its text. It loads only for a run that has steady writes. */
export { writesChart } from './chart.ts';
export { chartDescription, chartHeading } from './chart-text.ts';
export { type WriteFigures, writeFiguresAt } from './figures.ts';
