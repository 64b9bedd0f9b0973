/** The tools that change a cluster. On a remote cluster they only stage the change, and the user applies it in the app. */

import { z } from 'zod'
import { advice, approximate } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import { Allowance, PartitionerChoice } from '#contract/types/write-plan'
import { TopicName, TypeName } from '#contract/values'
import { toReviewedChange, toStagedChange } from '#logic/changes/change-batches'
import { requireAllDone } from '#logic/changes/change-results'
import { planReset, planTopicChanges } from '../changes/plan-changes.ts'
import { parseResetTarget } from '../read-cluster.ts'
import { produceTextRecords, RecordInput } from '../records/text-records.ts'
import { DRAFT_INPUT, toDraft } from './read-tools.ts'
import { clusterTool, type Target, type Tool } from './tool.ts'

const MAX_PRODUCED_RECORDS = 1_000

export const STAGING_TEXT = 'On a remote cluster, this only stages the change for the user.'
export const dryRun = z.boolean().default(false).describe('Only return the plan')
const PartitionCount = z.int().min(1).max(10_000).optional()

const Part = z.union([z.string(), z.record(z.string(), z.unknown()), z.array(z.unknown())]).nullable()
const AssistantRecord = RecordInput.extend({
  key: Part.default(null),
  value: Part.describe('Text, JSON text, an object or an array; null is a tombstone'),
})

export const CHANGE_TOOLS: readonly Tool[] = [
  clusterTool({
    name: 'create_topic',
    description: `Creates a topic. If you omit a count, the broker default is used. ${STAGING_TEXT}`,
    effect: 'change',
    input: {
      topic: TopicName,
      partitions: PartitionCount,
      replicationFactor: z.int().min(1).max(32_767).optional(),
      configs: z.record(z.string(), z.string()).default({}),
      dryRun,
    },
    run: ({ topic, partitions = null, replicationFactor = null, configs, ...input }, target) =>
      submitChanges(
        target,
        [{ type: 'createTopic', topic, partitionCount: partitions, replicationFactor, configs }],
        input,
      ),
  }),
  clusterTool({
    name: 'change_topic',
    description: `Changes configs of a topic, or adds partitions. ${STAGING_TEXT}`,
    effect: 'destroy',
    input: {
      topic: z.string(),
      configs: z.record(z.string(), z.string().nullable()).default({}).describe('null restores the default'),
      partitions: PartitionCount.describe('The new total'),
      dryRun,
    },
    run: ({ topic, configs, partitions, ...input }, target) =>
      submitChanges(target, planTopicChanges(topic, { configs, partitionCount: partitions }), input),
  }),
  clusterTool({
    name: 'delete_topic',
    description: `Permanently deletes a topic and its records. ${STAGING_TEXT}`,
    effect: 'destroy',
    input: { topic: z.string(), dryRun },
    run: (input, target) => submitChanges(target, [{ type: 'deleteTopic', topic: input.topic }], input),
  }),
  clusterTool({
    name: 'reset_group_offsets',
    description: `Moves the offsets of a consumer group, to read records again or to skip them. The group must have no members when the change is applied. ${STAGING_TEXT}`,
    effect: 'destroy',
    input: {
      group: z.string(),
      to: z.string().describe('earliest, latest, an offset, or a time ("2h ago", ISO 8601)'),
      topics: z
        .array(z.string())
        .default([])
        .describe('TOPIC, or TOPIC:0,1 for some partitions. Default: all topics of the group'),
      dryRun,
    },
    run: async ({ group: groupId, to, topics, ...input }, target) => {
      const { offsets, rows, memberCount, notes, identity } = await planReset(target, {
        groupId,
        strategy: parseResetTarget(to),
        topics,
      })
      const options = { ...input, isProblemTemporary: memberCount > 0 }
      return {
        ...(await submitChanges(
          target,
          [{ type: 'groupOffsets', groupId, offsets, boundTo: identity }],
          options,
        )),
        partitions: rows,
        caveats: notes.map((note) => advice(note)),
      }
    },
  }),
  clusterTool({
    name: 'register_schema',
    description: `Adds a version of a schema to a subject. ${STAGING_TEXT}`,
    effect: 'change',
    input: { ...DRAFT_INPUT, dryRun },
    run: async (input, target) => {
      const { subject, schema } = toDraft(input)
      const check = await target.client.schemas.check(
        { connectionId: target.connectionId, subject, draft: schema, mayInheritReferences: true },
        target.options,
      )
      const references = (check.type !== 'invalid' && check.inheritedReferences) || schema.references
      return submitChanges(
        target,
        [{ type: 'registerSchema', subject, schema: { ...schema, references } }],
        input,
      )
    },
  }),
  clusterTool({
    name: 'produce_records',
    description:
      'Produces records to a topic of a throw-away cluster or of the local cluster. If the topic has a schema, pass JSON, which is encoded with that schema. This tool is not available for remote clusters.',
    effect: 'destroy', // a tombstone deletes its key, and a newer value replaces an older one
    input: {
      topic: z.string(),
      records: z.array(AssistantRecord).min(1).max(MAX_PRODUCED_RECORDS),
      partitioner: PartitionerChoice.default('auto').describe("auto follows the topic's records"),
      allow: z
        .array(Allowance)
        .or(Allowance)
        .default([])
        .describe('Only what a refusal has named, and the user wants'),
      keyType: TypeName,
      valueType: TypeName.describe('One of several types that a refusal has named'),
      literal: z
        .boolean()
        .default(false)
        .describe(
          "Do not add the envelope or type header that the topic's records use, and accept masked text",
        ),
    },
    run: async ({ topic, records, literal, allow, ...choices }, target) => {
      if (target.access !== 'apply')
        throw new AppError(
          'read-only',
          `Assistants cannot produce to ${target.name}, because records cannot be staged.`,
        )
      // A masked record is good enough as test data, so a throw-away cluster takes it.
      const isThrowAway = target.clusters.find(target.name) !== undefined
      return produceTextRecords({ ...target, connectionId: target.writableId }, topic, {
        ...choices,
        isLiteral: literal,
        allow: [allow, isThrowAway ? (['placeholders'] as const) : []].flat(),
        records: records.map((record) => ({
          ...record,
          key: toText(record.key),
          value: toText(record.value),
        })),
      })
    },
  }),
]

/** @throws AppError with code `invalid-input` for an integer that the JSON of the call may have rounded. */
function toText(part: z.output<typeof Part>): string | null {
  if (part === null || typeof part === 'string') return part
  return JSON.stringify(part, (name, item: unknown) => {
    if (!Number.isInteger(item) || Number.isSafeInteger(item)) return item
    throw new AppError(
      'invalid-input',
      `The number in ${name} is too long for an object. Pass the record as JSON text. Nothing was written.`,
    )
  })
}

/** Applies or stages changes. A change with a temporary problem can be staged, because the user applies it later. */
export async function submitChanges(
  { client, options, access, name, writableId: connectionId }: Target,
  changes: ClusterChange[],
  {
    dryRun: isDryRun,
    isProblemTemporary = false,
    includesStaged = false,
  }: {
    readonly dryRun: boolean
    readonly isProblemTemporary?: boolean
    /** True if the changes contain all of the staged ones that they replace. */
    readonly includesStaged?: boolean
  },
) {
  const previews = await client.changes.preview({ connectionId, changes }, options)
  const plan = previews.map(
    ({ command: _command, target: _target, caveats: _caveats, ...preview }) => preview,
  )
  if (isDryRun) return { state: 'planned', plan }
  const problems = previews.flatMap(({ problem }) => problem ?? [])
  if (problems.length > 0 && !(access === 'stage' && isProblemTemporary))
    throw new AppError('invalid-input', `${problems.join(' ')} Nothing was changed.`)
  if (access === 'stage') {
    const { replaced } = await client.changes.stage({
      connectionId,
      changes: changes.map((change, index) => toStagedChange(change, previews[index]?.identity)),
    })
    return {
      state: 'staged',
      next: `Nothing has changed yet. Ask the user to open ${name} in the Loupe app and review the staged changes.`,
      ...(replaced.length > 0 &&
        !includesStaged && {
          caveats: [
            approximate(
              'risk',
              `This replaces earlier staged changes, which will not be applied: ${replaced.join(', ')}.`,
            ),
          ],
        }),
      plan,
    }
  }
  const results = await client.changes.apply({
    connectionId,
    changes: changes.map((change, index) => toReviewedChange(change, previews[index])),
  })
  requireAllDone(results)
  return { state: 'applied', plan }
}
