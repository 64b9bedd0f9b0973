/** `loupe quotas` */

import { formatQuotaEntity, QuotaEntityType, QuotaName } from '#contract/kafka/quotas'
import { parseQuota } from '#logic/access/parse-quota'
import { UsageError } from '../../flags/options.ts'
import { applyChanges } from '../changes/confirm-plan.ts'
import { type CommandGroup, changeCommand, readCommand } from '../command.ts'
import { listFlag, pairsFlag, parseChoice, textFlag } from '../flags.ts'
import { printRows } from '../terminal/output.ts'

export const quotas: CommandGroup = {
  usage: 'quotas',
  summary: 'list and change client quotas',
  commands: [
    readCommand({
      usage: 'list',
      summary: 'list the quotas',
      examples: ['quotas list'],
      flags: {},
      run: async (call) => {
        const { entities } = await call.client.quotas.list({ connectionId: call.connectionId }, call.options)
        await printRows(
          call,
          ['entity', 'quota', 'value'],
          entities.flatMap(({ entity, values }) =>
            Object.entries(values).map(([quota, value]) => ({
              entity: formatQuotaEntity(entity),
              quota,
              value,
            })),
          ),
        )
      },
    }),
    changeCommand({
      usage: 'alter',
      summary: 'set or delete the quotas of a user, client id or address',
      examples: [
        'quotas alter --client-id billing --set producer_byte_rate=1048576',
        'quotas alter --default user --delete request_percentage',
      ],
      flags: {
        user: textFlag('NAME', 'a user'),
        'client-id': textFlag('NAME', 'a client id'),
        ip: textFlag('ADDRESS', 'an IP address'),
        default: listFlag('TYPE', 'every user, client-id or ip without its own quota'),
        set: pairsFlag(`set ${QuotaName.options.join(', ')}`),
        delete: listFlag('NAME', 'delete a quota'),
      },
      run: (call) => {
        const { flags } = call
        const components = [
          ...flags.default.map((type) => [parseChoice(type, QuotaEntityType.options, '--default'), null]),
          ...QuotaEntityType.options
            .filter((type) => flags[type] !== undefined)
            .map((type) => [type, flags[type]]),
        ]
        const entity = Object.fromEntries(components)
        if (components.length === 0 || Object.keys(entity).length < components.length)
          throw new UsageError('Pass --user, --client-id, --ip or --default, and each type only once.')
        const pairs = [...flags.delete.map((name) => [name, null] as const), ...flags.set]
        if (pairs.length === 0) throw new UsageError('Pass --set or --delete.')
        return applyChanges(
          call,
          pairs.map(([name, text]) => {
            const quota = parseChoice(name, QuotaName.options, 'A quota')
            const value = text === null ? null : (parseQuota(quota, text).value ?? Number.NaN)
            if (Number.isNaN(value)) throw new UsageError(`${name} must be a number above 0, not "${text}".`)
            return { type: 'quota', entity, quota, value }
          }),
        )
      },
    }),
  ],
}
