export const OWN_EN = {
  call: {
    none: 'No handler of a program runs in this step.',
    title: (node: number, handler: string): string => `Node ${node}: ${handler}`,
    arguments: 'Arguments',
    result: 'Result',
    effects: 'Effects',
    printed: 'Printed',
    field: 'State',
    before: 'Before',
    after: 'After',
  },
};
