/** Tells `Rights` the names in the answers from which Kafka omits what the login may not describe. */
import type { Admin } from '#broker/client'
import type { Rights } from './rights.ts'

interface GroupOffsets {
  readonly groupId: string
  readonly error: unknown
  readonly partitions: readonly { readonly topic: string }[]
}

export function noteAnswers(admin: Admin, rights: Pick<Rights, 'noteAnswer'>): Admin {
  const noteTopics = <Result extends GroupOffsets>(kind: string, results: readonly Result[]) => {
    for (const { groupId, error, partitions } of results) {
      const topics = partitions.map(({ topic }) => topic)
      if (error === null) rights.noteAnswer('topics', `${kind} of ${groupId}`, topics)
    }
    return results
  }
  return {
    ...admin,
    listGroupOffsets: async (groupIds, options) =>
      noteTopics('offsets', await admin.listGroupOffsets(groupIds, options)),
    listShareGroupOffsets: async (groupIds, options) =>
      noteTopics('start offsets', await admin.listShareGroupOffsets(groupIds, options)),
    listGroups: async (options) => {
      const listing = await admin.listGroups(options)
      const groupIds = listing.groups.map(({ groupId }) => groupId)
      rights.noteAnswer('groups', 'all', groupIds)
      return listing
    },
    listTransactions: async (options) => {
      const listing = await admin.listTransactions(options)
      const transactionalIds = listing.transactions.map(({ transactionalId }) => transactionalId)
      if (options?.producerIds === undefined) rights.noteAnswer('transactions', 'all', transactionalIds)
      return listing
    },
  }
}
