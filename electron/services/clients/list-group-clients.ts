import { type ClientList, isDefaultName, toApplicationName } from '#broker/model'
import { incomplete } from '#contract/caveat'
import { type Observed } from '#contract/kafka/clients'
import {
  type ClusterView,
  describeSilentCoordinators,
  listGroupsOfAllCoordinators,
} from '../../engines/cluster/index.ts'

const MAX_GROUPS = 500
const REMOTE_GAP =
  'Kafka reports only the members of groups. It does not report producers, or the software, settings, rates and errors of a client, so there are no findings and no faults.'

/** Returns what any Kafka cluster can tell about its applications. */
export async function listGroupClients(
  client: Pick<ClusterView, 'admin' | 'findHidden' | 'metadata'>,
  signal: AbortSignal,
): Promise<Observed<ClientList>> {
  const { admin } = client
  const { groups, failedBrokers } = await listGroupsOfAllCoordinators(client, { signal })
  const hidden = await client.findHidden(['groups'], signal)
  const groupIds = groups.filter(({ state }) => state !== 'Empty').map(({ groupId }) => groupId)
  const descriptions = await admin.describeGroups(groupIds.slice(0, MAX_GROUPS), { signal })
  const unreadCount = groupIds.length - descriptions.filter(({ error }) => error === null).length
  const allMembers = descriptions.flatMap(({ groupId, members }) =>
    members.map((member) => ({ ...member, groupId })),
  )
  const membersById = Map.groupBy(allMembers, ({ clientId }) => toApplicationName(clientId))
  const nameOf = ({ clientId, groupId }: (typeof allMembers)[number]) => {
    const name = toApplicationName(clientId)
    const isShared = isDefaultName(name) && membersById.get(name)?.some((other) => other.groupId !== groupId)
    return isShared ? `${name} (${groupId})` : name
  }
  const clients = [...Map.groupBy(allMembers, nameOf)].map(([name, members]) => ({
    name,
    software: [],
    framework: null,
    principals: [],
    isOwn: false,
    hasWorked: true,
    connectionCount: members.length,
    instanceCount: members.length,
    lastAtMs: 0,
    writes: [],
    reads: [...new Set(members.flatMap(({ assignment }) => assignment.map(({ topic }) => topic)))].map(
      (topic) => ({ topic, recordCount: 0, lastAtMs: 0 }),
    ),
    groups: [...new Set(members.map(({ groupId }) => groupId))],
    transactionalIds: [],
    settings: {},
    writtenPerSec: 0,
    readPerSec: 0,
    trend: [],
    errors: [],
    findings: [],
  }))
  return {
    clients: clients.sort((a, b) => a.name.localeCompare(b.name)),
    findings: [],
    caveats: [
      incomplete('unsupported', REMOTE_GAP),
      ...hidden,
      ...describeSilentCoordinators(failedBrokers.map(({ brokerId }) => brokerId)),
      ...(unreadCount > 0
        ? [
            incomplete('unreadable', `${unreadCount} of ${groupIds.length} groups were not read.`, {
              subject: 'groups',
            }),
          ]
        : []),
    ],
  }
}
