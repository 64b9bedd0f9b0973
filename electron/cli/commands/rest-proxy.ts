/** `loupe rest-proxy` */

import { once } from 'node:events'
import { DIALECTS } from '#broker/ecosystem/rest-proxy/index'
import { UsageError } from '../../flags/options.ts'
import { approveService, SERVICE_FLAGS } from '../changes/approve-service.ts'
import { plainCommand } from '../command.ts'
import { readAddress } from '../connection/select-connection.ts'
import { chooseServiceToken, SHARE_LOGIN_FLAG } from '../connection/service-token.ts'
import { ADDRESS_FLAGS, choiceFlag, integerFlag } from '../flags.ts'

export const restProxy = plainCommand({
  usage: 'rest-proxy',
  summary: "serve Confluent's REST proxy API in front of any cluster",
  examples: [
    'rest-proxy --bootstrap localhost:9092 --schema-registry http://localhost:8081',
    'rest-proxy --command-config client.properties --dialect strimzi',
  ],
  flags: {
    port: integerFlag('the port; 0 picks a free one (default: 8082, or the next free one)', {
      min: 0,
      max: 65_535,
    }),
    dialect: choiceFlag(
      'the REST proxy whose error codes and commit behaviour to emulate',
      DIALECTS,
      'confluent',
    ),
    'share-login': SHARE_LOGIN_FLAG,
    ...ADDRESS_FLAGS,
    ...SERVICE_FLAGS,
  },
  run: async (call) => {
    const { flags, terminal } = call
    const address = await readAddress(call)
    if (address === null) throw new UsageError('Pass --bootstrap or --command-config.')
    const { isReadOnly } = await approveService(call, [
      { ...address, action: 'Let the callers of a REST proxy make changes', canRunReadOnly: true },
    ])
    // Imported here, because they load the Kafka client.
    const { startRestProxy } = await import('#broker/launch/start-services')
    const { toServiceAccess } = await import('../connection/service-access.ts')
    const { schemaRegistry, ...access } = toServiceAccess(address)
    // With SASL, each caller sends a login of its own.
    const token = access.credentials?.sasl
      ? undefined
      : chooseServiceToken({ ...access, schemaRegistry }, flags['share-login'])
    const server = await startRestProxy({
      ...access,
      port: flags.port ?? null,
      restProxy: {
        dialect: flags.dialect,
        sharesLogin: flags['share-login'],
        schemaRegistry,
        isReadOnly,
        token,
      },
    })
    await terminal.print(`${JSON.stringify({ restProxy: server.url, token })}\n`)
    if (!terminal.signal.aborted) await once(terminal.signal, 'abort')
    await server.stop()
  },
})
