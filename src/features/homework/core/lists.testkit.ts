/** Class lists and file names as course systems write them. */

export const fullName = ({ first, last }) => (/\p{Script=Han}/u.test(last) ? last + first : `${first} ${last}`);

const LISTS = {
  canvas: ['Student,ID,SIS User ID,SIS Login ID,Section', (s) => `"${s.last}, ${s.first}",${s.user},${s.id},${s.login},A`],
  moodle: [
    'Identifier,Full name,ID number,Email address,Status,Grade,Maximum Grade,Grade can be changed,Last modified',
    (s) => `Participant ${s.user},${fullName(s)},${s.id},${s.login}@example.org,Submitted,,10.00,Yes,-`,
  ],
  blackboard: ['Last Name,First Name,Username,Student ID,Last Access,Availability', (s) => `${s.last},${s.first},${s.login},${s.id},,Yes`],
  brightspace: ['OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator', (s) => `#${s.id},#${s.login},${s.last},${s.first},#`],
  plain: ['Number,Name,Email', (s) => `${s.id},${fullName(s)},${s.login}@example.org`],
};

export const LIST_KINDS = Object.keys(LISTS);

export const listOf = (kind, people) => [LISTS[kind][0], ...people.map(LISTS[kind][1])].join('\n');

/** The path of a student's file, for each kind of list. */
export const PATHS = {
  canvas: (s, file) => `submissions/${(s.last + s.first).toLowerCase().replace(/\P{L}/gu, '')}_${s.user}_1002_${file}`,
  moodle: (s, file) => `${fullName(s)}_${s.user}_assignsubmission_file/${file}`,
  blackboard: (s, file) => `HW_3_${s.login}_attempt_2027-03-01-10-02-00_${file}`,
  brightspace: (s, file) => `${s.user}-1003 - ${fullName(s)} - Mar 1, 2027 1002 AM - ${file}`,
  plain: (_s, file) => file,
};
