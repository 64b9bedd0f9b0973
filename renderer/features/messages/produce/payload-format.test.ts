import { expect, it } from 'vitest'
import { describeUndetectedValue } from './payload-format.ts'

it.each(['[1,2]', ' 42', '{}', '{"1":2}'])('warns that MessagePack is not detected in %s', (text) => {
  expect(describeUndetectedValue(text, 'messagepack')).toContain('select the format in Options')
  expect(describeUndetectedValue(text, 'int64')).toBeNull()
})

it.each(['', '{', '{ "a": [1] }'])('does not warn of %j, which is or can become a map', (text) => {
  expect(describeUndetectedValue(text, 'messagepack')).toBeNull()
})
