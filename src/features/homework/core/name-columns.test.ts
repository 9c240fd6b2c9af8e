import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { readClassList } from './class-list.ts';

const namesIn = (...lines) => readClassList(strToU8(lines.join('\n')), ['ada', 'bo']).students.map(({ name }) => name);

test.each(['Remarks', 'Tutor’s comment', '备注'])('the column "%s" holds no names', (heading) => {
  expect(namesIn(`Login,Section,Marks,${heading}`, 'ada,A,,repeats the year', 'bo,B,,part time')).toEqual(['', '']);
});

test('under an unknown heading, a column that is mostly empty or repeats itself holds no names', () => {
  const rows = ['ada,absent,Nord,Ada Lund', 'bo,,Nord,Bo Chen', 'cy,,Nord,Cy Doe'];
  expect(namesIn('Login,Observations,Campus,Personne', ...rows)).toEqual(['Ada Lund', 'Bo Chen', 'Cy Doe']);
});
