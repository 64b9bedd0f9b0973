import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { findCycle, parseImports, readImportGraph } from './import-graph.ts'
import { findViolations, importRules } from './import-rules.ts'

const root = path.resolve(import.meta.dirname, '../..')

/** A sample violation for each rule, as a file path and the source text of that file. */
const VIOLATIONS: Readonly<Record<string, readonly [string, string]>> = {
  'base-imports-no-folder': ['broker/base/seed.ts', `import type { Reader } from '../wire/reader.ts'`],
  'base-uses-no-node-module': ['broker/base/seed.ts', `import fs from 'node:fs'`],
  'contract-imports-only-zod': ['contract/seed.ts', `import type { Clock } from '#broker/protocol/record'`],
  'renderer-imports-only-contract': ['renderer/app/seed.ts', `import { KafkaClient } from '#broker'`],
  'renderer-uses-no-node-module': ['renderer/lib/seed.ts', `import path from 'node:path'`],
  'broker-runs-without-app': ['broker/node/seed.ts', `import { AppError } from '#contract/errors'`],
  'electron-module-in-few-files': ['electron/services/topics/seed.ts', `import { app } from 'electron'`],
  'features-are-independent': [
    'renderer/features/topics/seed.ts',
    `import { x } from '../groups/queries.ts'`,
  ],
  'services-are-independent': [
    'electron/services/topics/seed.ts',
    `import { x } from '../groups/groups-service.ts'`,
  ],
  'command-decides-nothing': [
    'electron/cli/commands/seed.ts',
    `import { x } from '../../services/changes/find-risks.ts'`,
  ],
  'shared-imports-no-service': [
    'electron/services/shared/runtime/seed.ts',
    `import { x } from '../../groups/groups-service.ts'`,
  ],
  'ecosystem-uses-the-cluster-as-a-client': [
    'broker/ecosystem/registry/seed.ts',
    `import { x } from '../../log/partition-log.ts'`,
  ],
  'ecosystem-parts-are-independent': [
    'broker/ecosystem/connect/seed.ts',
    `import { x } from '../registry/registry.ts'`,
  ],
  'threads-start-the-parts': [
    'broker/ecosystem/connect/seed.ts',
    `import { x } from '../threads/run-service.ts'`,
  ],
  'app-uses-one-file-of-each-part': [
    'electron/seed.ts',
    `import { x } from '#broker/ecosystem/ksql/language/tokens'`,
  ],
  'registry-client-is-shared': [
    'broker/registry-client/seed.ts',
    `import { x } from '../ecosystem/registry/registry.ts'`,
  ],
  'client-is-independent-of-broker': [
    'broker/client/seed.ts',
    `import { x } from '../controller/controller.ts'`,
  ],
  'wire-has-no-io': ['broker/wire/seed.ts', `import net from 'node:net'`],
  'serde-has-no-io': ['broker/serde/seed.ts', `import { x } from '../client/kafka-client.ts'`],
  'metrics-imports-only-base': [
    'broker/metrics/seed.ts',
    `import { KafkaError } from '../wire/kafka-error.ts'`,
  ],
  'http-imports-only-base': ['broker/http/seed.ts', `import { KafkaError } from '../wire/kafka-error.ts'`],
  'raft-has-no-io': ['broker/raft/seed.ts', `import { performance } from 'node:perf_hooks'`],
  'engine-uses-runtime': ['broker/log/seed.ts', `import fs from 'node:fs'`],
  'metadata-below-the-engine': ['broker/metadata/seed.ts', `import { x } from '../controller/controller.ts'`],
  'brokers-do-not-import-the-controller': [
    'broker/replication/seed.ts',
    `import { x } from '../controller/controller.ts'`,
  ],
  'security-decides-without-state': [
    'broker/security/seed.ts',
    `import { x } from '../metadata/cluster-image.ts'`,
  ],
  'coordinator-is-generic': ['broker/coordinator/seed.ts', `import { x } from '../group/records.ts'`],
  'services-are-passed-in': ['broker/handlers/seed.ts', `import { x } from '../node/broker-node.ts'`],
  'supervisor-uses-messages': ['broker/cluster/seed.ts', `import { x } from '../node/broker-node.ts'`],
  'ui-is-independent-of-kafka': [
    'renderer/ui/seed.tsx',
    `import type { TopicSummary } from '#contract/kafka/topics'`,
  ],
  'navigation-below-domain': [
    'renderer/navigation/seed.ts',
    `import { useConnectionId } from '../domain/connection-context.tsx'`,
  ],
  'domain-below-features': ['renderer/domain/seed.ts', `import { x } from '../features/groups/columns.tsx'`],
  'app-imports-features': [
    'renderer/features/topics/seed.ts',
    `import { features } from '../../app/features.ts'`,
  ],
  'no-test-code-in-production': ['broker/node/seed.ts', `import { x } from '../testing/cluster-fixture.ts'`],
}

describe('import rules', () => {
  it('are followed by all files of the repository', () => {
    expect(findViolations(readImportGraph(root))).toEqual([])
  })

  it('report no import cycle in the repository', () => {
    expect(findCycle(readImportGraph(root))).toBeNull()
  })

  it.each(importRules.map((rule) => rule.name))('"%s" detects its sample violation', (name) => {
    const violation = VIOLATIONS[name]
    expect(violation, 'add a sample violation for this rule to VIOLATIONS').toBeDefined()
    const [file, text] = violation ?? ['', '']
    const violations = findViolations(parseImports(file, text)).join('\n')
    expect(violations).toContain(`: ${name}.`)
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
    expect(parseImports('broker/wire/x.ts', text).map((edge) => edge.to)).toEqual(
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
