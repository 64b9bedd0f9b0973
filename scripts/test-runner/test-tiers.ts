/**
 * Says which program runs each test file, and in which tier. `npm test` runs the fast tier, and `npm run test:slow` the
 * slow one. Together they are the gate. `release-suites.ts` lists the files of the third tier.
 */
import fs from 'node:fs'
import path from 'node:path'
import { RELEASE_SUITES } from './release-suites.ts'
import { findKeptSeconds } from './test-queue.ts'

export const GATE_TIERS = ['fast', 'slow'] as const
export type GateTier = (typeof GATE_TIERS)[number]

export const TEST_KINDS = ['unit', 'components', 'cluster', 'chromium', 'packaged'] as const
type TestKind = (typeof TEST_KINDS)[number]

const TEST_PATTERNS: Readonly<Record<TestKind, readonly string[]>> = {
  unit: ['{contract,broker,electron,scripts,renderer,resources}/**/!(*.integration).test.ts'],
  components: ['renderer/**/*.test.tsx'],
  cluster: ['{broker,electron}/**/*.integration.test.ts', 'e2e/**/*.test.ts'],
  chromium: ['e2e/ui/**/*.spec.ts'],
  packaged: ['e2e/install/packaged/*.spec.ts'],
}

/** A file of unit tests that usually takes this long is slow. */
const MIN_SLOW_UNIT_SECONDS = 4

/** The fast tier has the other unit tests and these files, which are listed under what they prove. */
export const FAST_FILES: Readonly<Record<string, readonly string[]>> = {
  'the released manual keeps working': ['commands', 'sentences', 'upgrade-steps'].map(
    (name) => `e2e/upgrades/released-manual/${name}.test.ts`,
  ),
  'released data opens whole': ['e2e/upgrades/released-data.test.ts'],
  'the main journey works in a browser': ['e2e/ui/shell/main-tasks.spec.ts'],
  'nothing is lost': ['e2e/protocol/durability.test.ts'],
  masking: ['electron/cli/mcp/mcp.integration.test.ts'],
  'write protection': ['electron/services/changes/changes-service.integration.test.ts'],
  'few rights': ['e2e/connections/limited-rights.test.ts'],
  'exact values': ['e2e/protocol/int64-fields.test.ts'],
}

/** The gate runs this journey in Electron too. */
export const ELECTRON_FILES = ['e2e/ui/shell/main-tasks.spec.ts']

const root = path.resolve(import.meta.dirname, '../..')

/** Returns the files of a kind in the order of their paths, relative to the repository. */
export function listTestFiles(kind: TestKind): string[] {
  return fs
    .globSync(TEST_PATTERNS[kind], { cwd: root })
    .map((file) => file.replaceAll(path.sep, '/'))
    .sort()
}

export function tierOf(kind: TestKind, file: string): GateTier | 'release' {
  if (Object.values(RELEASE_SUITES).some(({ files }) => files?.includes(file))) return 'release'
  if (kind === 'unit') return (findKeptSeconds(file) ?? 0) < MIN_SLOW_UNIT_SECONDS ? 'fast' : 'slow'
  return Object.values(FAST_FILES).flat().includes(file) ? 'fast' : 'slow'
}
