/** `loupe access` */
import {
  describeAbilities,
  describeRight,
  formatAccessRequest,
  formatPattern,
  REQUEST_FORMATS,
} from '#logic/access/access-text'
import { UsageError } from '../../flags/options.ts'
import { readCommand } from '../command.ts'
import { choiceFlag, listFlag } from '../flags.ts'
import { printObject } from '../terminal/output.ts'

export const access = readCommand({
  usage: 'access',
  summary: 'show your permissions, and prepare a request for missing permissions',
  examples: [
    'access --connection Production',
    "access --request sizes --request 'records:payments.*' --for strimzi",
  ],
  flags: {
    request: listFlag(
      'LIMIT',
      'print a request that asks an administrator to lift this limit, or "all" limits',
    ),
    for: choiceFlag('the tool of the administrator', REQUEST_FORMATS, 'kafka-acls'),
  },
  run: async (call) => {
    const { client, connection, connectionId, flags, options, terminal } = call
    const { principal, limits, ...report } = await client.access.report({ connectionId }, options)
    if (flags.request.length > 0) {
      const unknownId = flags.request.find((id) => id !== 'all' && !limits.some((limit) => limit.id === id))
      if (unknownId !== undefined)
        throw new UsageError(`This login has no limit "${unknownId}". Run loupe access to list them.`)
      const chosen = limits.filter(({ id }) => flags.request.includes('all') || flags.request.includes(id))
      if (chosen.length === 0) return terminal.note('This login has every permission that Loupe needs.')
      return terminal.print(
        formatAccessRequest(chosen, { format: flags.for, principal, clusterName: connection.name }),
      )
    }
    const cluster = {
      name: connection.name,
      isPrefix: false,
      names: [connection.name],
      operations: report.clusterOperations,
    }
    const rights = (
      [
        ['topic', report.topics],
        ['group', report.groups],
        ['cluster', [cluster]],
      ] as const
    ).flatMap(([type, rows]) =>
      rows.map((row) => ({
        type,
        name: formatPattern(row),
        count: row.names.length,
        ...(flags.format === 'json' && { operations: row.operations }),
        youMay: row.operations && describeAbilities(type, row.operations),
      })),
    )
    await printObject(
      call,
      { principal, allowsEverything: report.allowsEverything },
      {
        rights,
        limits: limits.map(({ id, right, effect }) => ({ limit: id, needs: describeRight(right), effect })),
      },
    )
  },
})
