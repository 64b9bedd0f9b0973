/**
 * Says which program runs each test file, and in which tier. `npm test` runs the fast tier, and `npm run test:slow` the
 * slow one.
 */
import fs from 'node:fs'
import path from 'node:path'

export const TIERS = ['fast', 'slow'] as const
export type Tier = (typeof TIERS)[number]

/** The files of each kind of test. */
export const TEST_PATTERNS = {
  unit: ['{contract,broker,electron,scripts,renderer,resources}/**/!(*.integration).test.ts'],
  components: ['renderer/**/*.test.tsx'],
  cluster: ['{broker,electron}/**/*.integration.test.ts', 'e2e/wire/**/*.test.ts'],
  chromium: ['e2e/specs/*.spec.ts'],
  packaged: ['e2e/packaged/*.spec.ts'],
} as const

export type TestKind = keyof typeof TEST_PATTERNS

/** The fast tier has the unit tests and these files, which are listed under what they prove. All other files are slow. */
export const FAST_FILES: Readonly<Record<string, readonly string[]>> = {
  'released programs keep working': ['e2e/wire/released-names.test.ts'],
  'released data opens whole': ['e2e/wire/released-data.test.ts'],
  'the main journey works in a browser': ['e2e/specs/main-tasks.spec.ts'],
  'nothing is lost': ['e2e/wire/durability.test.ts'],
  masking: ['electron/integration/canary.integration.test.ts'],
  'write protection': ['electron/services/changes/changes-service.integration.test.ts'],
  'few rights': ['electron/integration/limited-rights.integration.test.ts'],
  'exact values': ['e2e/wire/int64-fields.test.ts'],
}

const root = path.resolve(import.meta.dirname, '..')

/** Returns the files of a kind in the order of their paths, relative to the repository. */
export function listTestFiles(kind: TestKind): string[] {
  return fs
    .globSync(TEST_PATTERNS[kind], { cwd: root })
    .map((file) => file.replaceAll(path.sep, '/'))
    .sort()
}

export function tierOf(kind: TestKind, file: string): Tier {
  return kind === 'unit' || Object.values(FAST_FILES).flat().includes(file) ? 'fast' : 'slow'
}
