import { expect, it } from 'vitest'
import { Acl } from '#contract/kafka/acls'
import { computeAccessMatrix } from './access-matrix.ts'

it('finds the host that may read a topic among any number of hosts', () => {
  const names = Array.from({ length: 50 }, (_, index) => `topic-${index}-a`)
  const acls = names.map((name, index) =>
    Acl.parse({
      principal: 'User:billing',
      host: `10.0.0.${index}`,
      permission: 'ALLOW',
      operation: 'READ',
      resourceType: 'TOPIC',
      ...(index % 2 === 0
        ? { pattern: 'LITERAL', resourceName: name }
        : { pattern: 'PREFIXED', resourceName: name.slice(0, -1) }),
    }),
  )
  const [row] = computeAccessMatrix(
    { state: 'listed', acls, superUsers: [], allowsWithoutAcl: false, caveats: [] },
    { resourceType: 'TOPIC', names: [...names, 'other'], principals: ['User:billing'], host: '*' },
  )
  const readHosts = row?.cells.map((cell) => cell.find(({ operation }) => operation === 'READ')?.acl?.host)
  expect(readHosts).toEqual([...acls.map(({ host }) => host), undefined])
})
