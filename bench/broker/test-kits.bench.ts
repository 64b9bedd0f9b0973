/** A clean cluster for each test: a reset beside a start, and the JUnit extension beside EmbeddedKafka. */
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { KitProject } from '../../e2e/install/kit-project.ts'
import type { Metric } from '../metric.ts'

const EMBEDDED_KAFKA =
  '<dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka-test</artifactId></dependency>'
/** Prints the median time of a reset after a write, as a share of the median start without any files. */
const RESET_SCRIPT = `
from statistics import median
from timeit import timeit
from loupe_kafka import Loupe
starts, resets, clusters = [], [], []
for _ in range(5):
    starts.append(timeit(lambda: clusters.append(Loupe()), number=1))
    clusters.pop().close()
with Loupe("--apply", "kafka.yaml") as loupe:
    for _ in range(20):
        for topic in ("orders", "invoices"):
            loupe.produce(topic, "lamp")
        resets.append(timeit(loupe.reset, number=1))
print(median(resets) / median(starts))`

export async function run(): Promise<readonly Metric[] | null> {
  if (process.platform !== 'linux' || spawnSync('mvn', ['--version']).status !== 0) return null
  const project = new KitProject()
  try {
    await project.unpack()
    await project.installJars()
    await project.run('python3 -m venv venv; pip install archives/*.whl')
    const resetShare = Number.parseFloat(await project.run(`python -c '${RESET_SCRIPT}'`))
    project.write(
      'spring/src/test/java/example/CleanClusters.java',
      fs.readFileSync(path.join(import.meta.dirname, 'test-kits/CleanClusters.java'), 'utf8'),
    )
    project.edit('spring/pom.xml', '<dependencies>', `$&${EMBEDDED_KAFKA}`)
    // Each class has its own JVM, as in a build. The example runs first, and unpacks the archive.
    const measure = async (name: string) =>
      Number(
        /Time elapsed: ([\d.]+)/.exec(
          await project.run(
            `cd spring; ${project.maven} test -Dtest=${name}; cat target/surefire-reports/*.${name}.txt`,
          ),
        )?.[1],
      )
    await measure('BillingTest')
    const embeddedSeconds = await measure('Embedded')
    return [
      { metric: 'a reset, as a share of a start', unit: '×', value: resetShare, budget: 0.1 },
      { metric: '20 Spring tests with EmbeddedKafka', unit: 'ms', value: embeddedSeconds * 1_000 },
      {
        metric: 'with a reset for each, relative time',
        unit: '×',
        value: (await measure('Reset')) / embeddedSeconds,
        budget: 0.25,
      },
      {
        metric: 'with a new context and cluster for each, relative time',
        unit: '×',
        value: (await measure('Restart')) / embeddedSeconds,
      },
    ]
  } finally {
    project.remove()
  }
}
