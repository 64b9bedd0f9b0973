import type { Assignor } from './assignor.ts'
import { cooperativeStickyAssignor } from './cooperative-sticky.ts'
import { rangeAssignor } from './range.ts'
import { roundRobinAssignor } from './round-robin.ts'

/** The supported assignors by protocol name. */
export const ASSIGNORS = {
  range: rangeAssignor,
  roundrobin: roundRobinAssignor,
  'cooperative-sticky': cooperativeStickyAssignor,
} as const satisfies Readonly<Record<string, Assignor>>

/** Protocol name of an assignor. */
export type AssignorName = keyof typeof ASSIGNORS
