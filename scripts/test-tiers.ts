/**
 * Assigns each test file to one tier. `npm test` runs the fast tier, and `npm run test:slow` the slow tier. The static
 * checks, the unit tests and the component tests are always fast. The tests in Electron are always slow.
 */
import fs from 'node:fs'
import path from 'node:path'

export const TIERS = ['fast', 'slow'] as const
export type Tier = (typeof TIERS)[number]

interface FileGroup {
  readonly pattern: string
  readonly defaultTier: Tier
  /** The files that belong to the other tier, by name without folder and extensions. */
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
      'cluster-watch',
      'commands',
      'compose-cluster',
      'config-commands',
      'configuration',
      'copy-commands',
      'database-copies',
      'database-problems',
      'databases',
      'demo-services',
      'development-security',
      'exact-copy',
      'experiments',
      'flow',
      'generated-plans',
      'java-plugins',
      'java-worker',
      'kubernetes',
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
      'storage-servers',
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
    .filter(
      (file) =>
        tier === undefined || (tier === group.defaultTier) !== group.exceptions.includes(testName(file)),
    )
}

export function testName(file: string): string {
  return path.basename(file).replace(/\..*/, '')
}
