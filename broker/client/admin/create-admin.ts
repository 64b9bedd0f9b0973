import type { ClientCore } from '../client-core.ts'
import { FollowerOffsets } from '../followers/follower-offsets.ts'
import { createAcls, deleteAcls, describeAcls } from './acls-admin.ts'
import type { Admin } from './admin.ts'
import { describeCluster } from './cluster-admin.ts'
import { alterConfigs, describeConfigs } from './configs-admin.ts'
import { electPreferredLeaders } from './elections-admin.ts'
import { alterGroupOffsets, deleteGroupOffsets, listGroupOffsets } from './group-offsets-admin.ts'
import { deleteGroups, describeGroups, listGroups, removeGroupMember } from './groups-admin.ts'
import { alterReplicaLogDirs, describeLogDirs } from './log-dirs-admin.ts'
import { listOffsets } from './offsets-admin.ts'
import { describePlacement } from './placement-admin.ts'
import { describeQuorum, findController, unregisterBroker } from './quorum-admin.ts'
import { alterQuota, listQuotas } from './quotas-admin.ts'
import { alterReassignments, listReassignments } from './reassignments-admin.ts'
import { deleteScramCredential, listScramUsers, setScramPassword } from './scram-admin.ts'
import {
  alterShareGroupOffsets,
  deleteShareGroupOffsets,
  listShareGroupOffsets,
} from './share-groups-admin.ts'
import { planThrottles, setThrottles } from './throttles-admin.ts'
import { createPartitions, createTopics, deleteRecords, deleteTopics } from './topics-admin.ts'
import {
  abortTransaction,
  describeProducers,
  fenceProducers,
  listTransactions,
} from './transactions-admin.ts'

/** Creates an admin client that uses the connections of `core`. */
export function createAdmin(core: ClientCore): Admin {
  const followers = new FollowerOffsets(core)
  return {
    describeCluster: (options) => describeCluster(core, core.scope(options)),
    describePlacement: ({ broker, ...options }) => describePlacement(core, broker, core.scope(options)),
    electPreferredLeaders: (partitions, options) =>
      electPreferredLeaders(core, partitions, core.scope(options)),
    alterReassignments: (reassignments, options) =>
      alterReassignments(core, reassignments, core.scope(options)),
    listReassignments: (options) => listReassignments(core, core.scope(options)),
    alterReplicaLogDirs: (moves, options) => alterReplicaLogDirs(core, moves, core.scope(options)),
    planThrottles: (moves, options) => planThrottles(core, moves, core.scope(options)),
    setThrottles: (settings, options) => setThrottles(core, settings, core.scope(options)),
    fenceProducers: (transactionalIds, options) =>
      fenceProducers(core, transactionalIds, core.scope(options)),
    findController: (options) => findController(core, core.scope(options)),
    describeQuorum: (options) => describeQuorum(core, core.scope(options)),
    unregisterBroker: (brokerId, options) => unregisterBroker(core, brokerId, core.scope(options)),
    listTransactions: (options) => listTransactions(core, options?.producerIds ?? [], core.scope(options)),
    describeProducers: (partitions, options) => describeProducers(core, partitions, core.scope(options)),
    abortTransaction: (transaction, options) => abortTransaction(core, transaction, core.scope(options)),
    describeAcls: (options) => describeAcls(core, core.scope(options)),
    createAcls: (acls, options) => createAcls(core, acls, core.scope(options)),
    deleteAcls: (acls, options) => deleteAcls(core, acls, core.scope(options)),
    listQuotas: (options) => listQuotas(core, core.scope(options)),
    alterQuota: (change, options) =>
      alterQuota(core, { ...change, validateOnly: options?.validateOnly ?? false }, core.scope(options)),
    listScramUsers: (options) => listScramUsers(core, core.scope(options)),
    setScramPassword: (credential, options) => setScramPassword(core, credential, core.scope(options)),
    deleteScramCredential: (credential, options) =>
      deleteScramCredential(core, credential, core.scope(options)),
    createTopics: (topics, options) =>
      createTopics(core, topics, {
        scope: core.scope(options),
        validateOnly: options?.validateOnly ?? false,
      }),
    deleteTopics: (names, options) =>
      deleteTopics(core, names, { scope: core.scope(options), topicIds: options?.topicIds }),
    createPartitions: (name, totalCount, options) =>
      createPartitions(core, { name, totalCount }, core.scope(options)),
    deleteRecords: (topic, offsets, options) =>
      deleteRecords(core, topic, { offsets, scope: core.scope(options) }),
    describeConfigs: (resources, options) => describeConfigs(core, resources, core.scope(options)),
    alterConfigs: (resource, changes, options) =>
      alterConfigs(
        core,
        { resource, changes, validateOnly: options?.validateOnly ?? false },
        core.scope(options),
      ),
    listOffsets: (queries, options) =>
      listOffsets(core, queries, {
        scope: core.scope(options),
        isolation: options?.isolation ?? 'readUncommitted',
        followers,
        followerUse: options?.followerUse ?? core.followerUse,
      }),
    describeLogDirs: (brokerIds, options) =>
      describeLogDirs(core, { brokerIds, partitions: options?.partitions ?? null }, core.scope(options)),
    listGroups: (options) => listGroups(core, core.scope(options)),
    describeGroups: (groupIds, options) => describeGroups(core, groupIds, core.scope(options)),
    listGroupOffsets: (groupIds, options) =>
      listGroupOffsets(
        core,
        { groupIds, requireStable: options?.requireStable ?? false },
        core.scope(options),
      ),
    listShareGroupOffsets: (groupIds, options) => listShareGroupOffsets(core, groupIds, core.scope(options)),
    alterGroupOffsets: (groupId, offsets, options) =>
      alterGroupOffsets(core, { groupId, offsets }, core.scope(options)),
    deleteGroupOffsets: (groupId, partitions, options) =>
      deleteGroupOffsets(core, { groupId, partitions }, core.scope(options)),
    alterShareGroupOffsets: (groupId, offsets, options) =>
      alterShareGroupOffsets(core, { groupId, offsets }, core.scope(options)),
    deleteShareGroupOffsets: (groupId, topics, options) =>
      deleteShareGroupOffsets(core, { groupId, topics }, core.scope(options)),
    removeGroupMember: (groupId, member, options) =>
      removeGroupMember(core, { groupId, member }, core.scope(options)),
    deleteGroups: (groupIds, options) => deleteGroups(core, groupIds, core.scope(options)),
  }
}
