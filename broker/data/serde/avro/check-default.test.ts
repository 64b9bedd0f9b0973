import { expect, it } from 'vitest'
import { findDefaultProblem } from './check-default.ts'

it.each([
  [-2_147_483_649, false],
  [-2_147_483_648, true],
  [2_147_483_647, true],
  [2_147_483_648, false],
])('checks that the `int` default %s is in range (expected: %s)', (value, isValid) => {
  expect(findDefaultProblem({ kind: 'int' }, value) === null).toBe(isValid)
})
