export const STEADY_EN = {
  writes: 'Steady writes',
  writesMean: 'A client keeps writing at the leader.',
  faults: 'Random faults',
  faultsMean: 'Crashes and partitions during playback.',
  faultsOn: 'Random faults are on',
  switched: (millis: number): string => (millis > 0 ? `A client starts to write every ${millis} ms.` : 'The steady client stops.'),
  switchedSo: 'It sends one write at a time to the leader of the highest term, and waits while there is none.',
};
