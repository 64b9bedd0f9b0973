import { expect, it } from 'vitest'
import { parsePropertyValues } from './property-values.ts'

it.each([
  ['retention.ms=604800000', 'retention.ms=60000', ['retention.ms', '604800000', '60000']],
  ['records=3', null, ['records', '3', null]],
  [null, 'cleanup.policy=compact,delete', ['cleanup.policy', null, 'compact,delete']],
  [null, '6 partitions', [null, null, '6 partitions']],
  ['a=1', 'b=2', [null, 'a=1', 'b=2']],
  ['t-0=5 t-1=2', 'Earliest: t-0=0 t-1=0', [null, 't-0=5 t-1=2', 'Earliest: t-0=0 t-1=0']],
] as const)(
  'returns the property and its values for a change from %j to %j',
  (before, after, [property, ...values]) => {
    expect(parsePropertyValues({ before, after })).toEqual({ property, before: values[0], after: values[1] })
  },
)
