/** Registers deleted versions of a subject again. The registry recognizes each schema and reuses its id. */

import { z } from 'zod'
import { subjectPath } from '#broker/registry-client/registry-client'
import type { ClusterChange } from '#contract/changes'
import { combineReadings } from '../shared/cluster/carry-out.ts'
import type { ChangeHandler } from '../shared/cluster/change-handler.ts'
import { APPLIED } from '../shared/cluster/outcome.ts'
import {
  createRegistryReader,
  curlCommand,
  describeRegistryChanges,
  findVersion,
  toSchemaRequestBody,
  toVersionIdentity,
  toVersionState,
} from './registry-change.ts'
import { buildConfigRequest } from './schema-compatibility.ts'

export const restoreSchema: ChangeHandler<Extract<ClusterChange, { type: 'restoreSchema' }>> = {
  targetOf: ({ subject }) => `restoreSchema/${subject}`,
  describe: (changes, context) =>
    describeRegistryChanges(changes, context, {
      createBaseDescription: ({ subject, versions }) => ({
        action: 'Restore schema',
        objectName: subject,
        property: 'versions',
        before: 'deleted',
        after: versions.join(', '),
        consequence: 'Registers the versions again, with new version numbers and the same ids.',
        isPermanent: false,
        command: '',
        undo: null,
        problem: null,
      }),
      readCurrentValues: async ({ subject, versions }, registry) => {
        const { signal } = context
        const allVersions = await registry.versionNumbers(subject, { withDeleted: true, signal })
        const missingVersions = versions.filter((version) => !allVersions.includes(version))
        if (missingVersions.length > 0)
          return {
            problem: `Permanently deleted versions cannot be restored: ${missingVersions.join(', ')}.`,
          }
        const schemas = await registry.versions(subject, versions)
        const path = `${subjectPath(subject)}/versions`
        const commands = schemas.map((schema) =>
          curlCommand(context, { method: 'POST', path, body: toSchemaRequestBody(schema) }),
        )
        const before = await registry.versionNumbers(subject, { withDeleted: false, signal })
        return {
          command: commands.join('\n'),
          identity: toVersionIdentity(subject, schemas),
          state: toVersionState(subject, { before, after: versions }),
        }
      },
    }),
  apply: async ({ subject, versions, level }, context) => {
    const registry = createRegistryReader(context)
    const { signal } = context
    if (level !== undefined && (await registry.explicitLevel(subject, signal)) === null)
      await registry.client.request(z.unknown(), {
        ...buildConfigRequest({ type: 'schemaCompatibility', subject, level }),
        signal,
      })
    for (const schema of await registry.versions(subject, versions))
      await registry.client.request(z.unknown(), {
        method: 'POST',
        path: `${subjectPath(subject)}/versions`,
        body: toSchemaRequestBody(schema),
        signal,
      })
    return APPLIED
  },
  isStepwise: true,
  readBack: async ({ subject, versions }, context) => {
    const registry = createRegistryReader(context)
    const readings: ('applied' | 'unchanged')[] = []
    for (const schema of await registry.versions(subject, versions))
      readings.push(
        (await findVersion(registry, { subject, schema, signal: context.signal })) ? 'applied' : 'unchanged',
      )
    return combineReadings(readings)
  },
}
