/** Python writes the values of the round trips, Loupe turns them into text and back, and Python reads them again. */
import { runLoupe } from '../writes/round-trips/command-ways.ts'
import { generateSamples } from '../writes/round-trips/samples.ts'
import { openSite, registerSample } from '../writes/round-trips/trip.ts'
import type { Program } from './program.ts'
import { pythonCommand } from './toolchains.ts'

export const sameValuesProgram: Program = {
  name: 'confluent-kafka: serializers',
  toolchain: 'python',
  package: 'confluent-kafka',
  checksDescription: 'reads and writes the extreme values of Avro, Protobuf and JSON Schema as Loupe does',
  isSingleBroker: true,
  timeoutMs: 600_000,
  run: async ({ commands }) => {
    const site = await openSite()
    const { app, cluster } = site
    const consume = async (topic: string) =>
      (await runLoupe(site, ['consume', topic, '--format', 'raw'])).stdout
    try {
      // Python's dates end with the year 9999.
      for (const sample of generateSamples(1).filter(
        ({ schema, name }) => schema !== undefined && name !== 'Avro distant times',
      )) {
        const topic = sample.name.replaceAll(' ', '_')
        for (const suffix of ['', '_python', '_loupe']) await app.createTopic(topic + suffix)
        await registerSample(site, sample, `${topic}_loupe`)
        const items = (await registerSample(site, sample, topic)).items.filter(({ value }) => value !== null)
        await app.produce(topic, items)
        const runPython = (step: string) =>
          commands.run(
            pythonCommand('same_values.py', [
              cluster.bootstrap,
              cluster.schemaRegistry ?? '',
              topic,
              String(items.length),
              step,
            ]),
          )
        await runPython('write')
        await runLoupe(site, ['produce', `${topic}_loupe`, '--yes'], await consume(`${topic}_python`))
        await runPython('compare')
      }
    } finally {
      await site.close()
    }
  },
}
