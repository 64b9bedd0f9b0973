import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { findCycle, parseImports, readImportGraph } from './import-graph.ts'
import { findViolations } from './import-rules.ts'

const root = path.resolve(import.meta.dirname, '../..')

const check = (file: string, specifier: string) =>
  findViolations(parseImports(file, `import { x } from '${specifier}'`))

describe('import rules', () => {
  it('are followed by all files of the repository', () => {
    expect(findViolations(readImportGraph(root))).toEqual([])
  })

  it('report no import cycle in the repository', () => {
    expect(findCycle(readImportGraph(root))).toBeNull()
  })

  it.each([
    ['broker/base/seed.ts', '../protocol/index.ts'],
    ['broker/base/seed.ts', 'node:path'],
    ['broker/protocol/seed.ts', 'node:net'],
    ['broker/data/serde/seed.ts', '../../client/index.ts'],
    ['broker/security/seed.ts', '../server/index.ts'],
    ['broker/client/seed.ts', '../server/index.ts'],
    ['broker/client/registry/seed.ts', '../../ecosystem/registry/index.ts'],
    ['broker/server/raft/seed.ts', 'node:perf_hooks'],
    ['broker/server/log/segments/seed.ts', 'node:fs'],
    ['broker/server/metrics/seed.ts', '../../protocol/index.ts'],
    ['broker/server/replication/seed.ts', '../controller/controller.ts'],
    ['broker/server/coordinator/seed.ts', '../group/records.ts'],
    ['broker/server/handlers/seed.ts', '../node/broker-node.ts'],
    ['broker/server/cluster/seed.ts', '../node/broker-node.ts'],
    ['broker/server/a-new-folder/seed.ts', '../node/broker-node.ts'],
    ['broker/server/node/seed.ts', '#contract/errors'],
    ['broker/ecosystem/registry/seed.ts', '../../server/index.ts'],
    ['broker/ecosystem/connect/seed.ts', '../registry/index.ts'],
    ['broker/ecosystem/connect/seed.ts', '../../launch/index.ts'],
    ['contract/kafka/seed.ts', '#broker/protocol'],
    ['contract/seed.ts', '#logic/filter/condition'],
    ['electron/logic/seed.ts', '../store/database.ts'],
    ['electron/engines/decode/seed.ts', '../read/index.ts'],
    ['electron/engines/read/seed.ts', '../../services/groups/groups-service.ts'],
    ['electron/services/topics/seed.ts', '../groups/groups-service.ts'],
    ['electron/services/topics/seed.ts', 'electron'],
    ['electron/cli/commands/seed.ts', '../../services/changes/find-risks.ts'],
    ['electron/cli/commands/seed.ts', '#broker/client'],
    ['renderer/app/seed.ts', '#broker/client'],
    ['renderer/lib/seed.ts', 'node:path'],
    ['renderer/ui/seed.tsx', '#contract/kafka/topics'],
    ['renderer/navigation/seed.ts', '../domain/connection-context.tsx'],
    ['renderer/domain/seed.ts', '../features/groups/columns.tsx'],
    ['renderer/features/topics/seed.ts', '../groups/queries.ts'],
    ['renderer/features/topics/seed.ts', '../../app/features.ts'],
  ])('forbid %s to import %s', (file, specifier) => {
    expect(check(file, specifier)).toEqual([expect.stringContaining('may import only')])
  })

  it.each([
    ['electron/services/topics/seed.ts', '#broker/client/kafka-client'],
    ['electron/services/topics/seed.ts', '#broker/ecosystem/ksql/language/tokens'],
    ['electron/engines/sql/seed.ts', '../read/scan/scan.ts'],
    ['broker/launch/seed.ts', '../server/log/partition-log.ts'],
  ])('forbid %s to pass the entry point with %s, except in a dynamic import', (file, specifier) => {
    expect(check(file, specifier)).toEqual([expect.stringContaining('entry point')])
    expect(findViolations(parseImports(file, `await import('${specifier}')`))).toEqual([])
  })

  it('forbid the product to import test code', () => {
    expect(check('broker/server/node/seed.ts', '../../testing/cluster-fixture.ts')).toEqual([
      expect.stringContaining('test code'),
    ])
  })

  it('apply to type-only, side-effect and dynamic imports, and to re-exports', () => {
    const text = [
      `import type { A } from './a.ts'`,
      `export { b } from './b.ts'`,
      `import './c.css'`,
      `const d = await import('./d.ts')`,
      `import {\n  e,\n} from './e.ts'`,
      `// import x from './comment.ts'`,
    ].join('\n')
    expect(parseImports('broker/protocol/x.ts', text).map((edge) => edge.to)).toEqual(
      ['a.ts', 'b.ts', 'c.css', 'd.ts', 'e.ts'].map((name) => `broker/protocol/${name}`),
    )
  })

  it('report the files that form an import cycle', () => {
    const edges = [
      { from: 'a.ts', to: 'b.ts' },
      { from: 'b.ts', to: 'c.ts' },
      { from: 'c.ts', to: 'a.ts' },
    ]
    expect(findCycle(edges)).toEqual(['a.ts', 'b.ts', 'c.ts', 'a.ts'])
  })
})
