/** One journey of a Streams group (KIP-1071), which must go the same way on Loupe and on Apache Kafka. */
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { GroupDescription, KafkaClient } from '#broker/client'
import { CheckFailure, expectEqual, expectText } from '../checks.ts'
import {
  createTopicWithValues,
  runTool,
  sendValues,
  toolCommand,
  withLoupeClient,
} from '../kafka-tools/tool.ts'
import type { RunContext } from '../program.ts'
import { javaCommand } from '../toolchains.ts'

export const STREAMS_CONFIGS = {
  'group.streams.min.heartbeat.interval.ms': '500',
  'group.streams.heartbeat.interval.ms': '500',
  'group.streams.min.session.timeout.ms': '10000',
  'group.streams.session.timeout.ms': '10000',
  'group.streams.num.standby.replicas': '1',
}

const GROUP = 'word-count'
const WORDS = ['order', 'payment', 'click', 'customer', 'refund']
const POLL_INTERVAL_MS = 300
const MAX_POLLS = 300

/** `disturb` runs while two instances work. */
export function runStreamsGroup(
  run: RunContext,
  disturb?: (group: GroupDescription) => Promise<void>,
): Promise<void> {
  return withLoupeClient(run, async (client) => {
    const start = (id: number) =>
      run.commands.start(
        (run.java ?? javaCommand)('WordCount', [
          run.bootstrap,
          path.join(run.folder, `state-${id}`),
          'group.protocol',
          'streams',
          // Apache Kafka 4.4.0 fails the heartbeat of a member with an endpoint while a source topic is missing.
          ...(disturb ? ['application.server', `localhost:${id}`] : []),
          'transaction.timeout.ms',
          '30000',
        ]),
      )
    let lineCount = 0
    const sendLines = async () => {
      await sendValues(run, {
        topic: 'lines',
        partitionCount: 4,
        values: Array.from({ length: 8 }, () => WORDS.join(' ')),
      })
      lineCount += 8
    }
    const waitForMembers = (count: number) =>
      waitForGroup(client, ({ state, members }) => state === 'Stable' && members.length === count, sendLines)

    await createTopicWithValues(run, { topic: 'counts', values: [] })
    // Kafka Streams gives up on a missing topic after two heartbeats, so this instance only shows the state.
    const early = start(0)
    const waiting = await waitForGroup(client, ({ state }) => state === 'NotReady')
    expectEqual('missing topics', waiting.topology?.missingTopics, ['lines'])
    early.signal('SIGKILL')
    await waitForGroup(client, ({ state }) => state === 'Empty')
    await createTopicWithValues(run, { topic: 'lines', partitionCount: 4, values: [] })
    const first = start(1)
    const reader = run.commands.start(
      toolCommand(
        run,
        'kafka-console-consumer',
        '--topic counts --isolation-level read_committed --from-beginning --formatter-property print.key=true',
      ),
    )
    await waitForMembers(2)
    await reader.waitForOutput('words were counted', (text) => text.includes('order\t8'))

    const second = start(2)
    const group = await waitForMembers(4)
    expectEqual(
      'active tasks',
      group.members.map(({ tasks }) => tasks?.active.length),
      [2, 2, 2, 2],
    )
    expectEqual('standby tasks', group.members.flatMap(({ tasks }) => tasks?.standby ?? []).sort(), [
      '1_0',
      '1_1',
      '1_2',
      '1_3',
    ])
    // Only a client of Kafka 4.4 sends a description.
    expectEqual(
      'outputs',
      group.topology?.subtopologies.map(({ sinkTopics }) => sinkTopics),
      run.java ? [[], ['counts']] : [null, null],
    )
    if (disturb) await second.waitForOutput('it knows both servers', (text) => text.includes('[1=4, 2=4]'))
    expectText(await runTool(run, 'kafka-streams-groups', `--describe --group ${GROUP} --members`), 'STANDBY')
    await disturb?.(group)

    await sendLines()
    first.signal('SIGKILL')
    await waitForMembers(2)
    await reader.waitForOutput('all words were counted', (text) =>
      WORDS.every((word) => text.includes(`${word}\t${lineCount}\n`)),
    )
    await checkCommand(run)
    for (const word of WORDS)
      expectEqual(
        `counts of "${word}"`,
        reader
          .stdout()
          .split('\n')
          .filter((line) => line.startsWith(word)),
        Array.from({ length: lineCount }, (_, index) => `${word}\t${index + 1}`),
      )
    second.signal('SIGKILL')
    await second.whenExited
    for (const member of (await waitForGroup(client, () => true)).members)
      await client.admin.removeGroupMember(GROUP, member)
    await resetAndDelete(run, client)
  })
}

async function checkCommand(run: RunContext): Promise<void> {
  const group = JSON.parse(await runLoupe(run, `groups describe ${GROUP} --format json`))
  expectEqual(
    'loupe groups describe',
    [
      group.type,
      group.members.length,
      group.partitions.length,
      group.subtopologies[0].reads,
      typeof group.lag,
    ],
    ['streams', 2, 8, ['lines'], 'number'],
  )
}

async function resetAndDelete(run: RunContext, { admin }: KafkaClient): Promise<void> {
  const tool = (args: string) => runTool(run, 'kafka-streams-groups', args)
  const readOffsets = async () =>
    (await admin.listGroupOffsets([GROUP]))
      .flatMap(({ partitions }) => partitions)
      .filter(({ topic }) => topic === 'lines')
      .map(({ offset }) => offset)
  expectText(await tool('--list --state'), 'Empty')
  await runLoupe(run, `groups reset ${GROUP} --topic lines --to 1 --yes`)
  expectEqual('offsets after loupe groups reset', await readOffsets(), [1, 1, 1, 1])
  await tool(`--group ${GROUP} --reset-offsets --input-topic lines:0,1,2,3 --to-earliest --execute`)
  expectEqual('offsets after the tool', await readOffsets(), [0, 0, 0, 0])
  await tool(`--delete --group ${GROUP} --delete-all-internal-topics`)
  expectEqual(
    'deleted group',
    (await admin.describeGroups([GROUP]))[0]?.error?.errorName,
    'GROUP_ID_NOT_FOUND',
  )
  expectEqual('internal topics are left', (await runLoupe(run, 'topics list')).includes(GROUP), false)
}

function runLoupe({ commands, bootstrap, folder }: RunContext, args: string): Promise<string> {
  return commands.run({
    file: process.execPath,
    args: [
      path.resolve(import.meta.dirname, '../../../electron/loupe.ts'),
      ...args.split(' '),
      '--bootstrap',
      bootstrap,
      '--data-dir',
      path.join(folder, 'loupe'),
    ],
  })
}

async function waitForGroup(
  { admin }: KafkaClient,
  isDone: (group: GroupDescription) => boolean,
  meanwhile?: () => Promise<void>,
): Promise<GroupDescription> {
  for (let count = 0; ; count += 1) {
    await meanwhile?.()
    const [group] = await admin.describeGroups([GROUP])
    if (group !== undefined && isDone(group)) return group
    if (count === MAX_POLLS)
      throw new CheckFailure(`the group stays ${group?.state} with ${group?.members.length} members`)
    await sleep(POLL_INTERVAL_MS)
  }
}
