/** Finds changes that Kafka accepts, and that the user can mean, but that can do harm. It blocks none of them. */

import { KafkaError } from '#broker/protocol'
import { advice, approximate, type Caveat, mergeCaveats, type WithCaveats } from '#contract/caveat'
import type { ClusterChange } from '#contract/kafka/changes'
import { expandRole } from '#contract/kafka/roles'
import { checkTopicName } from '#logic/changes/topic-name'
import type { ChangeContext } from '../../engines/change/index.ts'
import { findOwnPrincipal } from '../../engines/cluster/index.ts'
import { describeChanges, type Step } from './describe-changes.ts'
import { findMistakes } from './find-mistakes.ts'

/** Describing these costs many requests, and their handlers report no risk that their dialogs lack. So a dialog does without it while the user types. */
const COSTLY_TYPES: ReadonlySet<ClusterChange['type']> = new Set([
  'createTopic',
  'deleteTopic',
  'deleteRecords',
  'addPartitions',
  'groupOffsets',
  'reassign',
  'registerSchema',
])

/** Returns the warnings of a dialog that shows no preview. */
export async function listWarnings(context: ChangeContext): Promise<Caveat[]> {
  const steps = await describeChanges({
    ...context,
    isDraft: true,
    changes: context.changes.filter(({ type }) => !COSTLY_TYPES.has(type)),
  })
  const reaches = steps.flatMap(({ description: { affects } }) =>
    affects === undefined ? [] : toRisk(`This change is cluster-wide. It affects ${affects}.`),
  )
  const mistakes = (await findMistakes(context)).flatMap((mistake) =>
    mistake === null ? [] : toRisk(mistake),
  )
  return mergeCaveats([...mistakes, ...reaches, ...(await findRisks(context, steps)).flat()])
}

/** Returns the caveats of each change: those of its description among `steps`, and those that need further reading. */
export function findRisks(context: ChangeContext, steps: readonly Step[]): Promise<Caveat[][]> {
  const { client, signal, changes } = context
  let users: ReturnType<typeof client.admin.listScramUsers> | undefined
  let ownNames: Promise<WithCaveats<readonly string[]>> | undefined
  const descriptions = new Map(steps.map(({ change, description }) => [change, description]))

  const find = async (change: ClusterChange): Promise<Caveat[]> => {
    const losers = listLosers(change, descriptions.get(change)?.undo)
    if (losers.length > 0) {
      const own = await (ownNames ??= readOwnNames(context))
      const principals = ['*', ...own.value].map((name) => `User:${name}`)
      const loser = losers.find((each) => principals.includes(each))
      if (loser !== undefined)
        return [toRisk(`This revokes access from ${loser}, which may lock out this connection.`)]
      return [...own.caveats]
    }
    if (change.type === 'setPassword') {
      users ??= client.admin.listScramUsers({ signal })
      const isChanged = (mechanism: string) =>
        changes.some(
          (each) => each.type === 'setPassword' && each.user === change.user && each.mechanism === mechanism,
        )
      return ((await users).find(({ name }) => name === change.user)?.mechanisms ?? [])
        .filter((mechanism) => !isChanged(mechanism))
        .map((mechanism) =>
          toRisk(
            `The old password still works with ${mechanism}, until you change it for that mechanism too.`,
          ),
        )
    }
    if (change.type === 'createTopic') {
      const { notice } = checkTopicName(change.topic, [])
      return notice === null ? [] : [advice(notice)]
    }
    return []
  }
  return Promise.all(
    changes.map(async (change) => {
      const { risk, caveat } = descriptions.get(change) ?? {}
      const found = await find(change).catch((error: unknown) => {
        if (!(error instanceof KafkaError)) throw error
        return [advice(`Loupe cannot check the effect of this change: ${error.message}`, 'unknown')]
      })
      return [...[risk ?? [], caveat ?? []].flat().map(toRisk), ...found]
    }),
  )
}

/** Returns the principals that lose an ACL that allows something. The undo of a role has its present ACLs. */
function listLosers(change: ClusterChange, undo: ClusterChange | null | undefined): string[] {
  if (change.type === 'deleteAcl') return change.acl.permission === 'ALLOW' ? [change.acl.principal] : []
  if (change.type !== 'role' || undo?.type !== 'role' || undo.definition === null) return []
  const kept = change.definition && expandRole(change.definition)
  return [...expandRole(undo.definition)].flatMap(([key, acl]) => (kept?.has(key) ? [] : acl.principal))
}

/** The rules of the brokers decide the principal only of a certificate or a token. */
async function readOwnNames({
  client,
  address: { access },
  signal,
}: ChangeContext): Promise<WithCaveats<readonly string[]>> {
  const hasRules = access !== null && (access.sasl === null || access.sasl.mechanism === 'OAUTHBEARER')
  const [broker] = hasRules ? (await client.metadata({ topics: [], signal })).brokers : []
  const [result] = broker
    ? await client.admin.describeConfigs(
        [{ type: 'broker', name: String(broker.brokerId), omitsDetails: true }],
        { signal },
      )
    : []
  const { names, doubt } = await findOwnPrincipal(
    access,
    new Map(result?.configs.map(({ name, value }) => [name, value])),
  )
  const usesRules = hasRules && (access.sasl ?? access.tls) !== null
  const message = `Loupe cannot check whether this revokes access from this connection, because ${doubt}.`
  const isUnsure = doubt !== null && (usesRules || names.length === 0)
  return { value: names, caveats: isUnsure ? [advice(message, 'unknown')] : [] }
}

function toRisk(message: string): Caveat {
  return approximate('risk', message)
}
