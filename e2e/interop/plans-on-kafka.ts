/** Runs the generated test of apply, promote and undo with Apache Kafka as the target. */
import { listSeeds } from '#broker/testing/case-counts'
import { AUTHORIZER_CONFIGS, startPlanChecks } from '../../electron/testing/plans/check-plans.ts'
import { startApacheKafka } from './apache-kafka.ts'
import { CheckFailure } from './checks.ts'
import type { Program } from './program.ts'

export const plansOnKafkaProgram: Program = {
  name: 'Generated plans on Apache Kafka',
  toolchain: 'java',
  package: 'kafka',
  checksDescription:
    'apply, promote and undo change exactly what they plan, and keep the changes of a colleague',
  timeoutMs: 900_000,
  isSingleBroker: true,
  run: async (context) => {
    const checks = await startPlanChecks(
      await startApacheKafka(context, (config) => ({ ...config, ...AUTHORIZER_CONFIGS })),
    )
    try {
      for (const seed of listSeeds(12))
        await checks.checkSeed(seed).catch((error: unknown) => {
          throw new CheckFailure(`seed ${seed}: ${String(error)}`)
        })
    } finally {
      await checks.stop()
    }
  },
}
