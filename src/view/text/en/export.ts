/** English: scenario files, traces and other files of a run. */

import { whole } from '../whole.ts';

const PROBLEMS = {
  'too-large': (most: string) => `This file is larger than ${most} KiB, the maximum for a scenario file.`,
  'not-text': () => 'This line contains a control character or a character that changes the writing direction.',
  missing: (key: string) => `The file must start with its name: “${key}: …”.`,
  'no-part': () => 'This line is outside any section. Add “cluster:” or “steps:” above it.',
  'unknown-key': (key: string) => `Unknown key “${key}”. A file has scenario, seed, show, cluster and steps.`,
  twice: (key: string) => `“${key}” occurs twice.`,
  'unknown-option': (key: string) => `Unknown cluster option “${key}”.`,
  'bad-option': (key: string) => `Invalid value for “${key}”, or it conflicts with another option.`,
  'bad-ticks': (both: string) => `electionTick must be larger than heartbeatTick (here ${both}).`,
  'unknown-verb': (word: string) => `Unknown command “${word}”.`,
  expected: (wanted: string) => `“${wanted}” is expected here.`,
  unexpected: (found: string) => `“${found}” is not expected here.`,
  'bad-number': (range: string) => `A whole number is expected here: ${range}.`,
  'bad-time': (most: string) => `A time with a unit is expected here, such as 200ms or 1.5s; the maximum is ${most}.`,
  'bad-node': (found: string) => `“${found}” is not a node. Write its number, leader, follower(2), next(1), or a name defined with “let”.`,
  'unknown-name': (name: string) => `“${name}” is not defined. Write “let ${name} = leader” before this line.`,
  'bad-name': (name: string) => `“${name}” cannot be a name. Use a lowercase word that is not a keyword.`,
  'bad-text': (most: string) => `This text is longer than ${most} characters, or contains a character that cannot be shown.`,
  'unknown-property': (name: string) => `Unknown safety property “${name}”.`,
  'unknown-message': (type: string) => `Unknown message type “${type}”.`,
  condition: (said: string) => said,
  'too-many-steps': (most: string) => `A file has at most ${most} steps.`,
  'too-many-beats': (most: string) => `A file has at most ${most} scenes (beats).`,
  'no-such-view': (name: string) => `This cluster has no “${name}” view. It needs the cluster option “${name}”.`,
  'unused-view': (_found: string) => 'No scene uses this view. Write “view” before its scene, or “view:” in the head of the file.',
  'bad-files': (path: string) => `“${path}” is not a log file, its content is not base64, or it is too large.`,
};

const TROUBLES = {
  'never-happened': () => 'The condition of this step never becomes true.',
  passed: () => 'The time of this step has already passed.',
  quiet: (frame: string) => `The cluster is idle before step ${frame}.`,
  'no-machine': (id: string) => `Node ${id} does not exist at this moment.`,
  'no-region': (region: string) => `Region ${region} does not exist at this moment.`,
  nobody: (name: string) => `No node is “${name}” at this moment.`,
  'no-message': (type: string) => `No ${type} is in flight at this moment.`,
  'limit-frames': (most: string) => `A run has at most ${most} steps.`,
  'limit-kept': () => 'This run has too many messages and links for Flotilla’s memory limit.',
  'limit-acts': (most: string) => `A run has at most ${most} commands.`,
  'no-run': (field: string) => `This value is not valid in a run: ${field}.`,
  answers: (count: string) =>
    `At the next scene, ${count} answers to this question are true. Exactly one choice must be true, or some nodes but not all.`,
  'right-reply': () => 'One of the wrong-answer replies is for a node that is a correct answer.',
  'not-reached': () => 'The solution does not reach this goal.',
  'other-best': (count: string) => `The solution’s number of commands (${count}) differs from “best”.`,
};

const TRACE_PROBLEMS = {
  'too-long': 'This file is too long for a trace.',
  'not-readable': 'This is not a Flotilla trace.',
  'unknown-version': 'This trace was written by a newer version of Flotilla.',
  'wrong-shape': 'This trace is damaged.',
};

export const EXPORT_EN = {
  open: 'Files and export…',
  title: 'Files and export',
  tabs: { file: 'Scenario file', trace: 'Trace', text: 'Text and tables', picture: 'Images and video' },
  file: {
    about: 'A run as text: the cluster, the commands and the expected results. npm run scenario checks such files.',
    label: 'Scenario file',
    open: 'Open a file…',
    drop: 'Or drop a file here.',
    current: 'Insert the current run',
    download: 'Download',
    play: 'Play and open',
    stop: 'Stop',
    playing: (frame: number) => `Playing: step ${whole(frame)}…`,
    good: (steps: number) => (steps === 1 ? 'No errors: 1 step.' : `No errors: ${whole(steps)} steps.`),
    problems: (count: number) => (count === 1 ? '1 line has an error.' : `${count} lines have errors.`),
    place: (line: number, column: number, said: string) => `Line ${line}, column ${column}: ${said}`,
    line: (line: number, said: string) => `Line ${line}: ${said}`,
    opened: (steps: number) => `The run is open, at step ${whole(steps)}.`,
    held: (held: number, all: number) => `${held} of ${all} expectations are met.`,
    expectation: (ok: boolean, text: string, frame: number) => `${ok ? 'Passed' : 'Failed'} at step ${whole(frame)}: ${text}`,
    tooLarge: (kibibytes: number) =>
      `This run is larger than ${kibibytes} KiB, the maximum for a file, because of its loaded disks. Share it as a link.`,
    saved: (name: string) => `Saved ${name}.`,
    requested: (name: string) => `Asked the browser to save ${name}.`,
    framed: 'The page around this frame may block downloads.',
    ownTab: 'Open in a new tab',
    failed: (cause: string) => `That did not work: ${cause}`,
    name: (scenario: string) => `${scenario}.raft`,
  },
  help: {
    title: 'How to write a file',
    moments:
      'Each step is one line. It runs at once, or at a given moment: “at 200ms: …”, “after 20ms: …”, “when leader: …”, “step 120: …”. “past 20ms: …” waits for the first event after that time; “unless leader within 60ms: …” is skipped if the condition becomes true. Text after # is a comment.',
    nodes:
      'A node is given by its number, as leader, follower or follower(2), or by a name: “let old = leader”, then “crash old”, “let other = next(old)” for the next node, or “when nodes[old].term > 1: …”. A message is given by its number, its type, its type and link “MsgApp 1 -> 2”, or copy.',
    expect:
      'An expectation is checked now, by a time, or within a time: “expect leader not old by 2s”. A beat names a scene: “beat "the crash": a note”.',
    views:
      '“view: logs” in the head sets the main view; “view logs” before a scene sets it from that scene on. “view logs 10” highlights index 10; “view etcd 2” and “view inside 2” show node 2. Views:',
    reference: 'Full reference in the manual',
    commands: 'Commands:',
    claims: 'Conditions for when and expect:',
    conditions: 'and any breakpoint condition, such as nodes[1].term > 4.',
  },
  problem: PROBLEMS,
  meant: (word: string) => `Did you mean “${word}”?`,
  trouble: TROUBLES,
  trace: {
    about: 'The run with a hash of every step, as JSON. Opening a trace replays the run and compares every step.',
    download: 'Download the trace',
    open: 'Open a trace…',
    verifying: (frame: number) => `Replaying: step ${whole(frame)}…`,
    same: (steps: number) => `The trace is verified: all ${whole(steps)} steps are identical. The run is open at its last step.`,
    differs: (frame: number, what: string) =>
      `The trace does not match the run: it differs at step ${whole(frame)}. ${what} Nothing was opened.`,
    difference: {
      time: (found: string, made: string) => `The trace has ${found} µs; the run has ${made} µs.`,
      event: (found: string, made: string) => `The trace has “${found}”; the run has “${made}”.`,
      node: (found: string, made: string) => `The trace has node ${found}; the run has node ${made}.`,
      hash: (found: string, made: string) => `The trace has hash ${found}; the run has ${made}.`,
      missing: (found: string, _made: string) => `The trace has “${found}”; the run has no further event.`,
    },
    problem: TRACE_PROBLEMS,
    name: (scenario: string) => `${scenario}.trace.json`,
  },
  range: { from: 'From step', to: 'To step' },
  text: {
    about: 'Export these steps for other tools.',
    mermaid: 'Mermaid sequence diagram',
    shiviz: 'ShiViz log',
    frames: 'Table of steps (CSV)',
    calls: 'Table of calls (CSV)',
    name: (scenario: string, from: number, to: number, what: string) => `${scenario}-${from}-${to}.${what}`,
  },
  picture: {
    view: 'Image of',
    current: (view: string) => `Current view: ${view}`,
    views: { 'space-time': 'Space-time diagram of several steps', logs: 'Complete logs', timeline: 'Timeline' },
    about: {
      stage: (_steps: number) =>
        'Saves what the stage shows now, without its controls. To save another view, close this dialog and switch to it.',
      'space-time': (steps: number) =>
        `The messages and events of these steps (at most ${whole(steps)}), with the current diagram settings.`,
      logs: (_steps: number) => 'The complete logs of all nodes at the current step.',
      timeline: (_steps: number) => 'The complete run: marks, terms, roles, faults and clients.',
    },
    at: (view: string, step: number) => `${view}, step ${whole(step)}`,
    over: (view: string, from: number, to: number) => `${view}, steps ${whole(from)} to ${whole(to)}`,
    mp4: 'Video (MP4)',
    svg: 'Image (SVG)',
    png: 'Image (PNG)',
    film: 'Video (WebM)',
    filmAbout: (most: number, view: string) =>
      `A video of the current view (${view}) with one frame for each of these steps, at most ${most}.`,
    filming: (frame: number, to: number) => `Recording step ${whole(frame)} of ${whole(to)}… Keep this tab in front.`,
    notLoaded: 'The video encoder could not be loaded. Check your connection, then reload the page.',
    noFilm: 'This browser cannot record videos. You can still export images.',
    noStage: 'The stage is not visible. Show it and try again.',
    failed: 'The browser could not create this image.',
    tooLarge: 'This image is too large for PNG. Use SVG instead.',
    name: (scenario: string, place: string, kind: string) => `${scenario}-${place}.${kind}`,
  },
};
