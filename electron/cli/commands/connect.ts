/** `loupe connect` */

import { once } from 'node:events'
import { parseProperties } from '#broker/data'
import { toConnectOptions } from '../../flags/connect-flags.ts'
import { UsageError } from '../../flags/options.ts'
import { approveService, SERVICE_FLAGS } from '../changes/approve-service.ts'
import { plainCommand } from '../command.ts'
import { readAddress } from '../connection/select-connection.ts'
import { chooseServiceToken, SHARE_LOGIN_FLAG } from '../connection/service-token.ts'
import { ADDRESS_FLAGS, integerFlag, listFlag, textFlag } from '../flags.ts'
import { readUserFile } from '../terminal/read-input.ts'

export const connect = plainCommand({
  usage: 'connect [worker.properties]',
  summary: "run Kafka Connect against any cluster; the file is a distributed worker's properties file",
  examples: [
    'connect --bootstrap localhost:9092 --folder ./data',
    'connect connect-distributed.properties --plugins ./plugins',
  ],
  flags: {
    port: integerFlag('the port of the REST API; 0 picks a free one (default: 8083, or the next free one)', {
      min: 0,
      max: 65_535,
    }),
    folder: listFlag('DIR', 'a folder whose files connectors may use'),
    plugins: textFlag('DIR', 'a folder with JavaScript plugins'),
    'java-plugin': listFlag('SOURCE', 'a Java plugin: a zip, jar, folder or GROUP:ARTIFACT:VERSION'),
    'kafka-home': textFlag(
      'DIR',
      'an Apache Kafka 4 installation to use for Java plugins, instead of downloading it',
    ),
    env: listFlag('NAME', 'an environment variable that configs may use as ${env:NAME}'),
    'share-login': SHARE_LOGIN_FLAG,
    ...ADDRESS_FLAGS,
    ...SERVICE_FLAGS,
  },
  run: async (call) => {
    const { flags, terminal } = call
    const [file] = call.args
    const options = toConnectOptions(
      {
        folders: flags.folder,
        pluginFolder: flags.plugins,
        variables: flags.env,
        javaPlugins: flags['java-plugin'],
        kafkaHome: flags['kafka-home'],
      },
      null,
    )
    const address = await readAddress({
      ...call,
      flags: { ...flags, 'command-config': flags['command-config'] ?? file },
    })
    if (address === null)
      throw new UsageError('Pass --bootstrap, --command-config or a worker.properties file.')
    await approveService(call, [{ ...address, action: 'Run connectors, and store their state in topics' }])
    // Imported here, because they load the Kafka client.
    const { startConnect } = await import('#broker/launch/start-services')
    const { toServiceAccess } = await import('../connection/service-access.ts')
    const { schemaRegistry, ...access } = toServiceAccess(address)
    const token = chooseServiceToken({ ...access, schemaRegistry }, flags['share-login'])
    const properties = file === undefined ? {} : parseProperties(await readUserFile(file, terminal))
    const worker = await startConnect({
      ...access,
      port: flags.port ?? null,
      connect: { ...options, properties, schemaRegistry, token },
    })
    terminal.allowSlowStop()
    await terminal.print(`${JSON.stringify({ connect: worker.url, token })}\n`)
    if (!terminal.signal.aborted) await once(terminal.signal, 'abort')
    await worker.stop()
  },
})
