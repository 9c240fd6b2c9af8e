/** Every reference names a place that exists, and the sections that the rule's own comment names. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { RuleName } from '#raft';
import { ALL_RULES, MESSAGE_TYPES } from '#raft';
import { framesOfActs, PRESETS, presetScenario, type Scenario } from '#scenario';
import { playedOnce } from '#testkit/scenario/played';
import { WITH_PROGRAMS } from '#testkit/scenario/programs';
import { groundsOf } from '../why/grounds.ts';
import { EVENT_REFERENCES, FACT_REFERENCES, MESSAGE_REFERENCES, type Reference, RULE_REFERENCES } from './references.ts';

const source = (file: string): string => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8');

/** The text of a function or method: from its head to the line that closes it. */
function bodyOf({ file, code }: Reference): string {
  const text = source(file);
  const head = new RegExp(`^( *)(?:export )?(?:private |readonly |override )?(?:function )?${code}\\(.*\\{$`, 'm').exec(text);
  if (head === null) return '';
  const end = text.indexOf(`\n${head[1]}}\n`, head.index);
  return text.slice(head.index, end < 0 ? undefined : end);
}

const rules = Object.keys(ALL_RULES) as RuleName[];

test('every rule has its section, and the function named asks it', () => {
  expect(Object.keys(RULE_REFERENCES).sort()).toEqual([...rules].sort());
  for (const rule of rules) {
    const { paper, thesis, etcd, tikv } = RULE_REFERENCES[rule];
    expect(paper ?? thesis ?? etcd ?? tikv, rule).toBeDefined();
    expect(bodyOf(RULE_REFERENCES[rule]), `${rule} in ${RULE_REFERENCES[rule].file}`).toContain(`rules.${rule}(`);
  }
});

test('the sections are those that the comment of the rule names', () => {
  const text = source('raft/rules.ts') + source('raft/region-rules.ts');
  for (const rule of rules) {
    const comment = text.slice(text.lastIndexOf('/**', text.indexOf(`readonly ${rule}:`)), text.indexOf(`readonly ${rule}:`));
    const { paper, thesis, etcd, tikv } = RULE_REFERENCES[rule];
    const named = /Paper ((?:figure )?\d[\d.]*\d|\d+|figure \d)/i.exec(comment)?.[1];
    if (named !== undefined) expect(paper, rule).toBe(named);
    const inThesis = /thesis ([\d.]*\d)/i.exec(comment)?.[1];
    if (inThesis !== undefined) expect(thesis, rule).toBe(inThesis);
    const isOfRegions = comment.includes('TiKV.');
    expect(tikv !== undefined, rule).toBe(isOfRegions);
    if (named === undefined && inThesis === undefined && !isOfRegions) expect(etcd, rule).toBe(true);
  }
});

test('every fact has its section, and the function named reports it', () => {
  const reported = source('raft/fact.ts').matchAll(/type: '([A-Z]\w+)'/g);
  const types = [...reported].map(([, type = '']) => type);
  expect(Object.keys(FACT_REFERENCES)).toEqual(expect.arrayContaining(types));
  for (const [type, reference] of Object.entries(FACT_REFERENCES)) {
    const { paper, thesis, etcd } = reference;
    expect(paper ?? thesis ?? etcd, type).toBeDefined();
    expect(bodyOf(reference), `${type} in ${reference.file}:${reference.code}`).toContain(`'${type}'`);
  }
});

test('every message and every event has a function that deals with it', () => {
  for (const type of Object.keys(MESSAGE_REFERENCES)) expect(MESSAGE_TYPES).toContain(type);
  for (const [name, reference] of Object.entries({ ...MESSAGE_REFERENCES, ...EVENT_REFERENCES })) {
    expect(bodyOf(reference), `${name} in ${reference.file}:${reference.code}`).not.toBe('');
  }
});

test('every frame of every preset has a ground: at most three, none twice, and elections and commits their own', () => {
  const seen = new Set<string>();
  const wrong: string[] = [];
  for (const { id } of PRESETS) {
    const scenario = presetScenario(id, undefined, WITH_PROGRAMS) as Scenario;
    const { frames } = playedOnce(scenario, framesOfActs(scenario) + 300);
    for (const frame of frames.slice(1).filter(({ event }) => event.type !== 'elsewhere')) {
      const grounds = groundsOf(frame, frames[frame.number - 1]);
      const names = grounds.map(({ rule, code }) => rule ?? code);
      const isSound = names.length > 0 && names.length <= 3 && new Set(names).size === names.length;
      if (!isSound) wrong.push(`${id} ${frame.number} ${frame.event.type}: ${names}`);
      for (const { rule } of grounds) seen.add(rule ?? '');
    }
  }
  expect(wrong).toEqual([]);
  const decisive: readonly RuleName[] = [
    'mayVote',
    'isUpToDate',
    'quorumSize',
    'mayCommit',
    'countedMatch',
    'previousMatches',
    'replaceFrom',
  ];
  expect([...seen]).toEqual(
    expect.arrayContaining([...decisive, 'isStale', 'adoptsTerm', 'followerCommit', 'waitsForDisk', 'isNewerSnapshot']),
  );
});

test('a step cites the function that has counted its majority', () => {
  const { frames } = playedOnce(presetScenario('calm-election'), 60);
  const cited = ['MsgVoteResp', 'MsgAppResp'].map((type) => {
    const frame = frames.find(({ event }) => event.flight?.message.type === type);
    return groundsOf(frame, frames[frame.number - 1]).find(({ rule }) => rule === 'quorumSize');
  });
  expect(cited.map(({ code }) => code)).toEqual(['majorityVote', 'majorityIndex']);
  expect(bodyOf(cited[0])).toContain('rules.quorumSize(');
});
