import { expect, it } from 'vitest'
import { JavaRegex } from '../../data/serde/values/java-regex.ts'
import { MirrorNames } from './connectors/mirror/mirror-names.ts'

it('stops the pattern of a mirror that backtracks without end', () => {
  const names = new MirrorNames({ 'source.cluster.alias': 'a', topics: '([a-z]+-?)+' })
  expect(names.copiesTopic('order-events')).toBe(true)
  expect(() => names.copiesTopic(`${'a'.repeat(60)}.v1`)).toThrow('The pattern in topics takes longer')
})

it('limits each kind of search, but not those that are certain to be short', () => {
  const limit = () => expect.unreachable('limited')
  const topics = Array.from({ length: 100 }, (_, index) => `team-${index}.*`).join('|')
  expect(new JavaRegex(topics, '', limit).whole.test(`team-99.${'a'.repeat(200)}`)).toBe(true)
  const regex = new JavaRegex('b|(a+)+', '', limit)
  expect(() => 'a'.search(regex.whole)).toThrow('limited')
  expect(() => regex.find('a')).toThrow('limited')
  expect(() => regex.replaceAll('a', '')).toThrow('limited')
  expect(() => new JavaRegex('.*a.*a.*a.*|b', '', limit).find('a'.repeat(200))).toThrow('limited')
})
