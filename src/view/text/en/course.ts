/** English: the course. What lessons say stands in their own files (scenario/course). */
export const COURSE_EN = {
  course: 'Learn Raft',
  about: 'This course is for anyone who can program. Each chapter explains a part of Raft, shows it running, and lets you try it yourself.',
  sections: {
    lessons: 'The core',
    service: 'Beyond the core',
    practice: 'Practice',
    etcd: 'Inside etcd',
    challenges: 'Challenges on etcd’s Raft',
    programming: 'Programming exercises',
    further: 'Go further',
  },
  aboutFurther: {
    practice: 'Make a node’s decisions yourself, and answer generated questions about logs.',
    etcd: 'A second course, for programmers who know Raft and want to read the source of a widely used store.',
    challenges: 'Take the controls, and steer a cluster towards a goal.',
    programming: 'Work on Raft’s code, and test it in the simulator.',
  },
  aboutCore: (minutes: number) => `These chapters explain Raft, and prove that it is safe. They take about ${minutes} minutes.`,
  book: {
    title: 'Raft, step by step',
    overview: 'Overview',
    minutes: (minutes: number) => `${minutes}\u00a0min`,
    chapterNumber: (number: number) => `Chapter ${number}`,
    previous: 'Previous chapter',
    next: 'Next chapter',
    lastRead: 'Continue reading',
    progress: 'Your progress',
    decisions: 'Be the node',
    questions: 'Questions about logs',
  },
  chapters: {
    consensus: {
      title: 'Why replicate?',
      about: 'Raft is an algorithm by which several servers act as one, while most of them are running.',
    },
    elections: { title: 'Leader election', about: 'The nodes choose one of them to put the commands in order.' },
    replication: { title: 'Log replication', about: 'The leader copies each command, and decides when it is final.' },
    repair: {
      title: 'Partitions and log repair',
      about: 'A crash or a partition, which splits the network, can leave the logs different.',
    },
    restriction: { title: 'Who may lead', about: 'Voters keep a node that lacks a committed entry from winning.' },
    'commit-rule': {
      title: 'Entries from earlier terms',
      about: 'A new leader finds entries that its predecessors did not commit. When are they safe?',
    },
    persistence: { title: 'Restarts and snapshots', about: 'What a node keeps on its disk, and how it keeps the log short.' },
    membership: { title: 'Membership changes', about: 'Nodes join and leave while the service runs.' },
    clients: { title: 'Clients and reads', about: 'Each write takes effect once, and no read returns an old value.' },
    disk: { title: 'The disk and fsync', about: 'When an entry really is saved.' },
    library: { title: 'A library that does no I/O', about: 'The core decides what to do, and the program around it does the work.' },
    transport: { title: 'raftexample and the transport', about: 'A small program supplies the store, the node loop and the network.' },
    progress: { title: 'Progress and flow control', about: 'The leader decides how much to send to each follower.' },
    recovery: { title: 'The WAL, snapshots and recovery', about: 'A node rebuilds its state from its disk, even after a torn write.' },
    server: { title: 'The etcd server', about: 'Puts, reads, membership changes, watches and leases are built on the log.' },
    regions: { title: 'Many groups on the same nodes', about: 'Databases such as TiKV run one Raft group for each range of keys.' },
  },
  inPaper: (sections: string) => `§${sections.replace(', ', ' and §')} of the paper`,
  picture: {
    open: 'Open this run',
    openBoth: 'Open both runs',
    withoutRule: 'Without the rule.',
    violated: (property: string) => `Violated: ${property}`,
    drawing: 'This picture is being drawn.',
    failed: 'This picture could not be drawn.',
  },
  /** A figure that plays in its chapter. */
  figure: {
    watch: (title: string) => `Watch: ${title}`,
    back: 'Back',
    next: 'Next',
    skip: 'Skip',
    wrong: 'Not quite.',
    open: 'Open in the laboratory',
    tellStory: 'Step by step',
    closeStory: 'Show how both runs end',
    pair: 'The same run, with and without the rule',
  },
  proof: {
    title: (title: string) => `Proof: ${title}`,
    select: 'Select a line to see it in the diagram.',
    known: 'We build on these results:',
    open: 'Proof',
    logOf: (node: string) => `${node}’s log`,
    whichLine: 'Which is the first line of the proof that fails?',
    line: (number: number) => `Line ${number}`,
    stillHolds: (number: number) => `Line ${number} is not affected. Look for a line whose reasoning relies on what has changed.`,
    failsEarlier: (number: number) => `The proof breaks down before it reaches line ${number}.`,
    seeRule: 'See what goes wrong without this rule.',
  },
  logQuestions: {
    repair: 'Practice: how many requests are rejected?',
    electable: 'Practice: who can win?',
    possible: 'Practice: can these logs occur?',
    entry: 'Practice: what becomes of this entry?',
  },
  summary: {
    title: 'Raft on one page',
    about: 'The safety argument, and each rule with what it protects. For printing.',
    print: 'Print or save as PDF',
    online: (address: string) => `The runs are linked at ${address}`,
  },
  activities: { lessons: 'Watch', decide: 'Decide', challenges: 'Try it yourself', exercise: 'Exercise' },
  questions: (count: number) =>
    count === 0
      ? 'This run plays one scene at a time.'
      : `This run plays one scene at a time, and stops to ask you ${count === 1 ? 'a question' : `${count} questions`}.`,
  extraPractice: 'Extra practice',
  aboutExtraPractice: 'This optional round has the rarer cases, which homework may ask.',
  aboutMisconceptions: 'This part is optional. A short run disproves each quoted belief.',
  aboutEtcd:
    'etcd is a widely used key-value store, and its Raft library is the basis of several other databases. This course is for a programmer who knows Raft and is about to read that source. Each section explains an engineering problem, shows the solution running, and names the files and functions to read in etcd 3.6.',
  startWith: (title: string) => `Start: ${title}`,
  continueWith: (title: string) => `Continue: ${title}`,
  paperName: 'Paper’s Raft',
  ruleStory: (title: string): string => `See why, step by step: ${title}`,
  sourceIndex: 'The manual has an index of etcd’s names, with a picture of each.',
  backToChapter: 'Back to the chapter',
  /** The same, in a narrow header. */
  chapter: 'Chapter',
  /** Beside a section's title in the palette. */
  inChapter: (number: number, title: string) => `Learn, chapter ${number}: ${title}`,
  /** The search keywords that lead a newcomer to the start of the course. */
  openingKeywords: 'introduction, beginner, basics, getting started learning',
  inEtcdChapter: (number: number, title: string) => `Inside etcd, chapter ${number}: ${title}`,
  unknownChapter: (name: string) => `This version of Flotilla has no chapter “${name}”.`,
  partlyDone: (done: number, of: number) => `${done} of ${of}`,
  finished: 'done',
  finishedWithMistakes: 'done, but not all at the first try',
  firstAnswers: (right: number, total: number) => `Right at the first try: ${right}/${total}.`,
  kinds: { lessons: 'Lessons', practice: 'Practice', challenges: 'Challenges', misconceptions: 'Common misconceptions' },
  begun: 'in progress',
  forget: 'Reset my progress',
  forgotten: 'Your progress is reset.',
  peopleSay: (wrong: string) => `“${wrong}”`,
  /** For screen readers: the part of the page. */
  label: 'Lesson',
  title: (number: string | undefined, title: string) => (number === undefined ? title : `${number}. ${title}`),
  challenge: (number: number, title: string) => `Challenge ${number}. ${title}`,
  /** Without its name, which may be the answer. */
  step: (place: number, of: number) => `Step ${place} of ${of}`,
  /** How its question was answered. */
  answers: { shown: 'answer shown', guessed: 'answered incorrectly', right: 'answered correctly' },
  leave: 'Leave the lesson',
  goOn: 'Continue',
  /** Before what is said of it. */
  named: (name: string) => `${name}.`,
  doIt: 'Do it for me',
  /** Where it goes on by itself. */
  stay: 'Stay here',
  /** In panels that show what comes. */
  notYet: 'This panel is hidden until you answer the lesson’s question.',
  /** Instead of a guess. */
  show: 'Show me',
  /** After a question. */
  pick: 'Choose a node.',
  submit: 'Submit answer',
  answeredBefore: 'You have answered this question.',
  watch: 'Watch what happens…',
  right: 'Correct.',
  wrong: (chosen: string) => `Not quite. You chose ${chosen}.`,
  /** After a wrong choice, and after "Show me". */
  answer: (answer: string) => `The answer is ${answer}.`,
  /** A choice within a sentence. */
  choice: (text: string) => `“${text}”`,
  /** Nodes within a sentence; any one of them is a correct answer. */
  anyNode: (ids: readonly number[]) => `node ${ids.length > 1 ? `${ids.slice(0, -1).join(', ')} or ` : ''}${ids.at(-1)}`,
  again: 'Replay',
  why: 'Why?',
  done: 'Lesson complete.',
  score: (right: number, of: number) => `Correct answers: ${right} of ${of}.`,
  explained: 'This run is a counterexample. The course has the rules behind it.',
  another: 'Another question',
  challenges: 'Challenges',
  try: 'Explore this run',
  copy: 'Copy the link',
  copied: 'Copied',
  used: (used: number, best: number) => `Your commands: ${used} (best\u00a0known:\u00a0${best})`,
  solved: (used: number, best: number) =>
    used < best
      ? 'Solved with fewer commands than the best known solution. Please share it.'
      : used === best
        ? 'Solved. No shorter solution is known.'
        : `Solved with ${used} commands. It can be done with ${best}.`,
  howToAct: {
    tap: (example: string): string => `Tap a node to see its commands, such as “${example}”.`,
    click: (example: string): string => `Click a node to see its commands, such as “${example}”.`,
    more: 'More commands are below the picture.',
    manual: 'No timer fires and no message arrives by itself.',
    buttons: 'Give commands with the buttons below the picture.',
    members: 'To change the members, choose Details → Nodes and options.',
    terminal: 'Type commands into the terminal of a node.',
  },
  pendingVotes: 'The tallies do not yet include the votes that are in flight.',
  /** Before a challenge's conclusion. */
  solvedBriefly: 'Solved.',
  refused: (command: string) => `“${command}” is not allowed in this challenge. Undo it or start again.`,
  lost: (reason: string) => `This attempt is lost. ${reason}`,
  otherSetup: 'This run does not begin with the challenge’s setup. Start again to play the challenge.',
  editCopy: 'Edit a copy',
  create: 'Create your own lesson',
  aboutCreate: 'Add your own notes and questions to a run, and share it as a link.',
  broken: 'This lesson cannot be played.',
  unknown: (name: string) => `This version of Flotilla has no lesson “${name}”.`,
  /** The checklist of a challenge's goal. */
  parts: { label: 'Goal progress', met: 'Met:', unmet: 'Not met:' },
  /** Both in seconds. */
  held: (held: string, needed: string) => `Held for ${held} of ${needed} s (simulated)`,
  share: 'Share my solution',
  restart: 'Start again',
  hint: 'Hint',
};
