/** Sets or removes one client quota. */

import { asSentence } from '#broker/data'
import { KafkaError } from '#broker/protocol'
import type { ClusterChange } from '#contract/kafka/changes'
import { entityKey, formatQuotaEntity, getEntityComponents } from '#contract/kafka/quotas'
import {
  APPLIED,
  type ChangeContext,
  type ChangeHandler,
  compareValue,
  sentOnce,
  toPropertyState,
} from '../../../engines/change/index.ts'
import { formatKafkaCommand, readQuotas, STATS_TIMEOUT_MS } from '../../../engines/cluster/index.ts'
import { inParallel } from '../../../runtime/in-parallel.ts'
import { listEarlierChanges } from '../earlier-changes.ts'
import { resultOrErrorMessage } from '../result-or-error-message.ts'

type QuotaChange = Extract<ClusterChange, { type: 'quota' }>

const MAX_PARALLEL_CHECKS = 16

export const quota: ChangeHandler<QuotaChange> = {
  targetOf: (change) => `quota/${entityKey(change.entity)}/${change.quota}`,
  describe: async (changes, context) => {
    const { client, address, signal, isPreview } = context
    const quotasOrError = await resultOrErrorMessage('Reading the quotas', readQuotas(client, signal), signal)
    const quotasByEntity = new Map(
      typeof quotasOrError === 'string'
        ? []
        : quotasOrError.map(({ entity, values }) => [entityKey(entity), values]),
    )
    const problems =
      isPreview && typeof quotasOrError !== 'string'
        ? await inParallel(changes, MAX_PARALLEL_CHECKS, (change) => validate(change, context))
        : []
    return changes.map((change, index) => {
      const earlierChange = listEarlierChanges(change, context.changes).at(-1)
      const before =
        earlierChange?.type === 'quota'
          ? earlierChange.value
          : (quotasByEntity.get(entityKey(change.entity))?.[change.quota] ?? null)
      return {
        action: change.value === null ? 'Remove quota' : 'Set quota',
        objectName: formatQuotaEntity(change.entity),
        property: change.quota,
        before: before === null ? null : String(before),
        after: String(change.value ?? 'none'),
        consequence:
          change.value === null
            ? 'A less specific quota applies, if one exists.'
            : 'Each broker throttles clients above this limit.',
        isPermanent: false,
        affects: describeQuotaReach(change),
        command: formatKafkaCommand(address, buildCliArguments(change)),
        state: toPropertyState(`quota/${entityKey(change.entity)}`, change.quota, {
          before,
          after: change.value,
        }),
        undo: { ...change, value: before },
        problem: typeof quotasOrError === 'string' ? quotasOrError : (problems[index] ?? null),
      }
    })
  },
  apply: async ({ entity, quota: key, value }, { client, signal }) => {
    await client.admin.alterQuota({ entity: getEntityComponents(entity), key, value }, sentOnce(signal))
    return APPLIED
  },
  readBack: async ({ entity, quota: name, value }, { client, signal }, before) => {
    const current = (await readQuotas(client, signal)).find(
      (each) => entityKey(each.entity) === entityKey(entity),
    )
    return compareValue(current?.values[name]?.toString(), { before: before[name], after: value?.toString() })
  },
}

/** Says whom a default quota affects. Returns undefined for the quota of a named user, client or address. */
function describeQuotaReach({ entity }: QuotaChange): string | undefined {
  return Object.values(entity).every((name) => name === null)
    ? 'every client without a more specific quota'
    : undefined
}

/** The cluster decides, because the ranges differ between products. A check that fails for another reason blocks nothing. */
async function validate(
  { entity, quota: key, value }: QuotaChange,
  { client, signal, isDraft }: ChangeContext,
): Promise<string | null> {
  if (isDraft === true) return null
  const options = { validateOnly: true, signal, timeoutMs: STATS_TIMEOUT_MS }
  try {
    await client.admin.alterQuota({ entity: getEntityComponents(entity), key, value }, options)
    return null
  } catch (error) {
    const isInvalid = error instanceof KafkaError && error.errorName === 'INVALID_REQUEST'
    return isInvalid ? asSentence(error.message) : null
  }
}

const CLI_ENTITY_TYPES = { user: 'users', 'client-id': 'clients', ip: 'ips' } as const

function buildCliArguments({ entity, quota: name, value }: QuotaChange): readonly string[] {
  return [
    'kafka-configs.sh',
    '--alter',
    ...getEntityComponents(entity).flatMap(({ entityType, entityName }) => [
      '--entity-type',
      CLI_ENTITY_TYPES[entityType],
      ...(entityName === null ? ['--entity-default'] : ['--entity-name', entityName]),
    ]),
    ...(value === null ? ['--delete-config', name] : ['--add-config', `${name}=${value}`]),
  ]
}
