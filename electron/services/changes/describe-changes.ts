/** Reads what changes would do to the cluster as it is. */

import { assert } from '#broker/base'
import type { Caveat } from '#contract/caveat'
import { type ChangePreview, type ClusterChange, isPermanentDeletion } from '#contract/kafka/changes'
import { type Identity } from '#contract/values'
import {
  type ChangeContext,
  type ChangeDescription,
  findReplacement,
  readIdentities,
} from '../../engines/change/index.ts'
import { findMissingPermissions } from '../../engines/cluster/index.ts'
import { findLateDeletion } from './earlier-changes.ts'
import { findConflicts } from './find-conflicts.ts'
import { findMistakes } from './find-mistakes.ts'
import { getHandler, HANDLERS, targetOf } from './handlers/change-handlers.ts'
import { findServiceIdentity } from './handlers/service-identity.ts'
import { listNeeds } from './list-needs.ts'

export interface Step {
  readonly change: ClusterChange
  readonly description: ChangeDescription
  /** The ids of the cluster and of the changed topics, or the address of a service. `description.identity` adds those that the handler knows. */
  readonly identity: Identity
}

/** Reads the current values and returns one description for each change, in the same order. */
export async function describeChanges(context: ChangeContext): Promise<Step[]> {
  const { changes } = context
  const topicLists = changes.map(listTopics).filter((topics) => topics !== null)
  // The ids are read first. A topic that is replaced meanwhile then has an outdated id, and not an outdated description.
  const identityOf =
    topicLists.length === 0 || context.isDraft === true
      ? null
      : await readIdentities(context.client, topicLists.flat(), context.signal)
  const descriptions = new Map<ClusterChange, ChangeDescription>()
  const [refusals, mistakes] = await Promise.all([
    findMissingPermissions(context.client, changes.map(listNeeds), context.signal),
    findMistakes(context),
    ...Object.keys(HANDLERS).map(async (type) => {
      const changesOfType = changes.filter((change) => change.type === type)
      const [first] = changesOfType
      if (first === undefined) return
      const descriptionsOfType = await getHandler(first).describe(changesOfType, context)
      for (const [index, description] of descriptionsOfType.entries()) {
        const change = changesOfType[index]
        if (change !== undefined) descriptions.set(change, description)
      }
    }),
  ])
  const steps = changes.map((change) => {
    const description = descriptions.get(change)
    assert(description !== undefined, 'every change has a description', { type: change.type })
    return { change, description }
  })
  const conflicts = findConflicts(steps, context)
  return steps.map(({ change, description }, index) => {
    const topics = listTopics(change)
    const identity = (topics && identityOf?.(topics)) ?? findServiceIdentity(change, context)
    const fullIdentity = { ...identity, ...description.identity }
    const problem =
      findReplacement(change.boundTo, fullIdentity) ??
      mistakes[index] ??
      description.problem ??
      refusals[index] ??
      findLateDeletion(change, changes)
    const conflict = problem === null ? (conflicts[index] ?? undefined) : undefined
    const destroysData = description.destroysData ?? isPermanentDeletion(change)
    return {
      change,
      identity,
      description: { ...description, identity: fullIdentity, problem, conflict, destroysData },
    }
  })
}

export function toPreview({ change, description }: Step, caveats: readonly Caveat[]): ChangePreview {
  const { undo: _undo, state: _state, forcedChange: _forcedChange, risk: _risk, ...fields } = description
  return { target: targetOf(change), ...fields, caveats, problem: fields.problem ?? fields.conflict ?? null }
}

/** Null for a change of a registry or of Connect, which must also work while no broker answers. */
function listTopics(change: ClusterChange): string[] | null {
  if ('subject' in change || 'connector' in change) return null
  if (change.type === 'groupOffsets') return change.offsets.map(({ topic }) => topic)
  return 'topic' in change ? [change.topic] : []
}
