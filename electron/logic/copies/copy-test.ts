/** "Copy as test": a test that starts a cluster from a `.loupe` file beside it. */
import type { CopySummary } from '#contract/kafka/exact-copy'
import { formatPlace } from './describe-copy.ts'

/** The kits that have such a test. */
export const TEST_KITS = ['node', 'pytest', 'junit'] as const
/** One of `TEST_KITS`. */
export type TestKit = (typeof TEST_KITS)[number]

/** The test passes when the group has committed all copied records. Without a group, it reads the first topic. */
export function formatCopyTest(
  kit: TestKit,
  { path, groupId, focus, topics }: Pick<CopySummary, 'path' | 'groupId' | 'focus' | 'topics'>,
): string {
  // Names come from a file, so each is a string literal, or is reduced to the characters of a topic.
  const quote = (text: string) => JSON.stringify(text)
  const fileName = path.split(/[\\/]/).at(-1) ?? path
  const group = groupId === null ? null : quote(groupId)
  const topic = quote(focus?.topic ?? topics[0] ?? '')
  const goal = focus === null ? 'reads the copy' : `gets past ${formatPlace(focus).replace(/[^\w.@-]/g, '')}`
  const name = goal.replace(/\W+/g, '_')
  const tests = {
    node: `import { test } from ${quote('node:test')}
import { fileURLToPath } from ${quote('node:url')}
import { startCluster } from ${quote('loupe')}

test(${quote(goal)}, async (t) => {
  const cluster = await startCluster({ from: fileURLToPath(new URL(${quote(`./${encodeURIComponent(fileName)}`)}, import.meta.url)) })
  t.after(() => cluster.stop())
  // Start your application with cluster.bootstrap and cluster.schemaRegistry.
  await cluster.${group === null ? `waitForRecords(${topic})` : `waitUntilCaughtUp(${group})`}
})
`,
    pytest: `from pathlib import Path

from loupe_kafka import Loupe


def test_${name}():
    with Loupe("--from", str(Path(__file__).with_name(${quote(fileName)}))) as loupe:
        # Start your application with loupe.bootstrap_servers and loupe.schema_registry_url.
        loupe.${group === null ? `wait_for_records(${topic})` : `wait_until_caught_up(${group})`}
`,
    junit: `import dev.loupe.kafka.Loupe;
import dev.loupe.kafka.LoupeTest;
import org.junit.jupiter.api.Test;

@LoupeTest(from = ${quote(`src/test/resources/${fileName}`)})
class ReproducedTest {
  @Test
  void ${name}(Loupe loupe) {
    // Start your application with loupe.bootstrapServers() and loupe.schemaRegistryUrl().
    loupe.${group === null ? `waitForRecords(${topic}, 1)` : `waitUntilCaughtUp(${group})`};
  }
}
`,
  }
  return tests[kit]
}
