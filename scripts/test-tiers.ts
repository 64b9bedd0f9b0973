/**
 * Assigns each test file to one tier. `npm test` runs the fast tier, and `npm run test:slow` the slow and the long one. The static
 * checks, the unit tests and the component tests are always fast. The tests in Electron are always slow.
 */
import fs from 'node:fs'
import path from 'node:path'

export const TIERS = ['fast', 'slow', 'long'] as const
export type Tier = (typeof TIERS)[number]

/**
 * The long tier: installing and packaging, other runtimes and servers, and kills under load. The files of a batch run at the
 * same time, for at most about ten minutes on two cores.
 */
export const LONG_BATCHES: readonly (readonly string[])[] = [
  ['windows', 'mirror-kills', 'connect-kills'],
  ['install', 'launcher', 'tutorial'],
  ['java-worker', 'kubernetes', 'storage-servers'],
  ['test-kits', 'streams-kills'],
  ['survival', 'rest-proxy-fuzzing', 'database-copies'],
]

interface FileGroup {
  readonly pattern: string
  readonly defaultTier: Tier
  /** The files that belong to the other one of `fast` and `slow`, by name without folder and extensions. */
  readonly exceptions: readonly string[]
}

export const FILE_GROUPS = {
  integration: {
    pattern: '{broker,electron}/**/*.integration.test.ts',
    defaultTier: 'fast',
    exceptions: [
      'admin-commands',
      'audit',
      'balancer',
      'canary',
      'changing-copies',
      'client-mistakes',
      'clients',
      'cluster-host',
      'cluster-rest',
      'cluster-watch',
      'commands',
      'compose-cluster',
      'config-commands',
      'configuration',
      'copy-commands',
      'database-problems',
      'databases',
      'demo-services',
      'development-security',
      'exact-copy',
      'experiments',
      'flow',
      'generated-plans',
      'java-plugins',
      'large-json-schemas',
      'line-commands',
      'local-cluster-service',
      'local-clusters',
      'managed-services',
      'message-browser',
      'mirror',
      'mirror-copies',
      'mirror-service',
      'offset-failover',
      'outages',
      'own-access',
      'plan-effects',
      'postgres',
      'random-rights',
      'registry-clients',
      'remote-tier',
      'remote-traffic',
      'rest-proxy',
      'same-answers',
      'test-control',
      'token-logins',
      'unattended-work',
      'web-and-files',
    ],
  },
  /** The fast tier has one file for each third-party client, the checks of the released versions, and the simulation. */
  wire: {
    pattern: 'e2e/wire/**/*.test.ts',
    defaultTier: 'slow',
    exceptions: [
      'kafkajs',
      'kcat',
      'platformatic',
      'schema-clients',
      'released-data',
      'released-names',
      'round-trips',
      'simulation',
    ],
  },
  /** The fast tier has the main user journeys. */
  browser: {
    pattern: 'e2e/specs/**/*.spec.ts',
    defaultTier: 'slow',
    exceptions: ['copy', 'main-tasks', 'offset-reset', 'schemas', 'sql'],
  },
} as const satisfies Record<string, FileGroup>

const root = path.resolve(import.meta.dirname, '..')

/** Returns the files of a group that belong to the tier in LOUPE_TEST_TIER, or all of them if it is not set. */
export function listTestFiles(group: FileGroup, tier = process.env['LOUPE_TEST_TIER']): string[] {
  return fs
    .globSync(group.pattern, { cwd: root })
    .map((file) => file.replaceAll(path.sep, '/'))
    .filter((file) => tier === undefined || tier === tierOf(group, testName(file)))
}

function tierOf({ defaultTier, exceptions }: FileGroup, name: string): Tier {
  if (LONG_BATCHES.some((batch) => batch.includes(name))) return 'long'
  if (!exceptions.includes(name)) return defaultTier
  return defaultTier === 'fast' ? 'slow' : 'fast'
}

export function testName(file: string): string {
  return path.basename(file).replace(/\..*/, '')
}
