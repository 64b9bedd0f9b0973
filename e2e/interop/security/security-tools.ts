/** Runs Kafka's tools for ACLs, users, quotas and tokens with the `client.properties` of a secured cluster. */
import { startCluster } from '#broker/launch'
import { expectText } from '../checks.ts'
import { runTool, type ToolName } from '../kafka-tools/tool.ts'
import type { Program } from '../program.ts'

export const securityToolsProgram: Program = {
  name: 'Security tools',
  toolchain: 'java',
  package: 'kafka',
  checksDescription: 'kafka-acls, kafka-configs (SCRAM, quotas) and kafka-delegation-tokens over SASL_SSL',
  timeoutMs: 400_000,
  run: async (run) => {
    const cluster = await startCluster({ brokers: run.brokerCount, security: 'sasl_ssl' })
    const tool = (name: ToolName, args: string) =>
      runTool(
        { ...run, bootstrap: cluster.bootstrap },
        name,
        `--command-config ${cluster.client?.propertiesFile} ${args}`,
      )
    const userEntityArgs = '--entity-type users --entity-name billing'
    try {
      await tool('kafka-acls', '--add --allow-principal User:billing --producer --topic orders')
      expectText(await tool('kafka-acls', '--list'), 'principal=User:billing, host=*, operation=WRITE')
      await tool('kafka-configs', `--alter ${userEntityArgs} --add-config SCRAM-SHA-512=[password=secret]`)
      await tool('kafka-configs', `--alter ${userEntityArgs} --add-config producer_byte_rate=1024`)
      expectText(
        await tool('kafka-configs', `--describe ${userEntityArgs}`),
        /producer_byte_rate=1024.*SCRAM-SHA-512/s,
      )
      expectText(await tool('kafka-delegation-tokens', '--create --max-life-time-period -1'), 'User:admin')
    } finally {
      await cluster.stop()
    }
  },
}
