/** Sets or removes one client quota. */
import type { ClusterChange } from '#contract/changes'
import { entityKey, entityParts, entityText } from '#contract/quotas'
import { kafkaCommand } from '../cluster-access.ts'
import { readQuotas } from '../read-quotas.ts'
import type { ChangeHandler } from './change-handler.ts'
import { readOrExplain } from './read-or-explain.ts'

type QuotaChange = Extract<ClusterChange, { type: 'quota' }>

export const quota: ChangeHandler<QuotaChange> = {
  targetOf: (change) => `quota/${entityKey(change.entity)}/${change.quota}`,
  describe: async (changes, { client, address, signal }) => {
    const existing = await readOrExplain('Reading the quotas', readQuotas(client, signal), signal)
    const byEntity = new Map(
      typeof existing === 'string' ? [] : existing.map(({ entity, values }) => [entityKey(entity), values]),
    )
    return changes.map((change) => {
      const before = byEntity.get(entityKey(change.entity))?.[change.quota] ?? null
      return {
        action: change.value === null ? 'Remove quota' : 'Set quota',
        objectName: entityText(change.entity),
        property: change.quota,
        before: before === null ? null : String(before),
        after: String(change.value ?? 'none'),
        consequence:
          change.value === null
            ? 'A less specific quota applies, if one exists.'
            : 'Each broker throttles clients above this limit.',
        isPermanent: false,
        command: kafkaCommand(address, commandOf(change)),
        undo: { ...change, value: before },
        problem: typeof existing === 'string' ? existing : null,
      }
    })
  },
  apply: ({ entity, quota: key, value }, { client, signal }) =>
    client.admin.alterQuota({ entity: entityParts(entity), key, value }, { signal }),
}

const TOOL_TYPES = { user: 'users', 'client-id': 'clients', ip: 'ips' } as const

function commandOf({ entity, quota: name, value }: QuotaChange): readonly string[] {
  return [
    'kafka-configs.sh',
    '--alter',
    ...entityParts(entity).flatMap(({ entityType, entityName }) => [
      '--entity-type',
      TOOL_TYPES[entityType],
      ...(entityName === null ? ['--entity-default'] : ['--entity-name', entityName]),
    ]),
    ...(value === null ? ['--delete-config', name] : ['--add-config', `${name}=${value}`]),
  ]
}
