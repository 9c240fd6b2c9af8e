import { expect, test } from 'vitest';
import { withCaptionHolds } from '../scenes/scene-source.ts';
import { withCaptions } from './captions.ts';

test('a caption rewords the scene at its step, and becomes a scene elsewhere', () => {
  const scenes = [
    { frame: 10, name: 'Old', note: 'Private', isNotePrivate: true, view: { name: 'logs' } },
    { frame: 30, name: 'Last' },
  ];
  const captions = [10, 20].map((frame) => ({ frame, name: `At ${frame}`, note: 'Public' }));
  expect(withCaptions(scenes, captions)).toEqual([
    { frame: 10, name: 'At 10', note: 'Public', view: { name: 'logs' } },
    { frame: 20, name: 'At 20', note: 'Public', isAdded: true },
    { frame: 30, name: 'Last' },
  ]);
});

test('playback holds at the captions and at the scenes of commands, and concludes at the last of all', () => {
  const scene = { start: 20, frame: 40, isLast: true, followsResult: false, isManual: false };
  const ofCommands = { after: (frame) => (frame < scene.frame ? scene : undefined), lettersAt: () => 99 };
  const holds = (steps) => {
    const source = withCaptionHolds(ofCommands, () => steps.map((frame) => ({ frame, headline: 'One', explanation: 'Two' })));
    const found = [];
    for (let hold = source.after(0); hold !== undefined; hold = source.after(hold.frame))
      found.push([hold.frame, hold.start, hold.isLast, source.lettersAt(hold.frame)]);
    return found;
  };
  expect(holds([10, 30, 50])).toEqual([
    [10, 0, false, 6],
    [30, 20, false, 6],
    [40, 20, false, 99],
    [50, 0, true, 6],
  ]);
  expect(holds([40])).toEqual([[40, 20, true, 6]]);
});
