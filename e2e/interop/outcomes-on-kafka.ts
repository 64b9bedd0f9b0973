/** Runs the proof of outcomes with Apache Kafka as the cluster. */
import { listSeeds } from '#broker/testing/case-counts'
import { FAULTS } from '../../electron/testing/outcomes/check-case.ts'
import { startOutcomeChecks } from '../../electron/testing/outcomes/check-outcomes.ts'
import { AUTHORIZER_CONFIGS } from '../../electron/testing/plans/check-plans.ts'
import { findFreePort, startApacheKafka } from './apache-kafka.ts'
import { CheckFailure } from './checks.ts'
import type { Program } from './program.ts'

export const outcomesOnKafkaProgram: Program = {
  name: 'Outcomes on Apache Kafka',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    'changes and undos report their true outcome after lost answers, other clients and revoked rights',
  timeoutMs: 1_800_000,
  run: async (context) => {
    const ports = await Promise.all(Array.from({ length: context.brokerCount }, findFreePort))
    const addresses = ports.map((port) => `127.0.0.1:${port}`)
    const open = await startApacheKafka(context, (config) => ({
      ...config,
      ...AUTHORIZER_CONFIGS,
      listeners: `${config['listeners']},SASL_PLAINTEXT://${addresses[Number(config['node.id']) - 1]}`,
      'listener.security.protocol.map': `${config['listener.security.protocol.map']},SASL_PLAINTEXT:SASL_PLAINTEXT`,
      'sasl.enabled.mechanisms': 'SCRAM-SHA-256',
      'listener.name.sasl_plaintext.scram-sha-256.sasl.jaas.config':
        'org.apache.kafka.common.security.scram.ScramLoginModule required;',
      'offsets.topic.num.partitions': 3,
      'transaction.state.log.num.partitions': 3,
      'auto.create.topics.enable': 'false',
    }))
    const checks = await startOutcomeChecks({ open, secured: addresses.join() })
    const failures: string[] = []
    const noteFailure = (error: unknown) => failures.push(String(error))
    try {
      await checks.checkWithoutFaults().catch(noteFailure)
      for (const seed of listSeeds(FAULTS.length)) await checks.checkSeed(seed).catch(noteFailure)
    } finally {
      await checks.stop()
    }
    if (failures.length > 0) throw new CheckFailure(failures.join('\n'))
  },
}
