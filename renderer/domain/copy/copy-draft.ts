/** The form of the Copy records page, and how other pages open it filled in. Each draft has its own tab. */
import { useCallback } from 'react'
import { z } from 'zod'
import {
  CopySpec,
  CopySpeed,
  FileSource,
  FileTarget,
  SelectedRecord,
  TopicTarget,
} from '#contract/kafka/copy'
import { Condition, Range, WHOLE_LOG } from '#contract/types/condition'
import { ConnectionId } from '#contract/values'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { writePageState } from '../../navigation/page-state.ts'
import { linkTo, type PageRoute } from '../../navigation/routes.ts'
import { useConnectionId } from '../connection/connection-context.tsx'
import { createFileTarget } from './export-fields.tsx'

/** `id` names a draft, or a copy that was started. */
export const copyRoute: PageRoute = { name: 'copy', path: '/c/$connectionId/copy/$id' }

export const DRAFT_STATE_NAME = 'copy.draft'

export const RuleDraft = z.object({
  action: z.enum(['mask', 'hash', 'remove', 'set', 'maskingRules', 'script']),
  /** In the syntax of `parseRuleTarget`. */
  part: z.string(),
  /** The value of `set`, or the code of `script`. */
  text: z.string(),
})
export type RuleDraft = z.infer<typeof RuleDraft>

export const CopyDraft = z.object({
  sourceType: z.enum(['topic', 'file', 'sql']),
  connectionId: ConnectionId,
  topic: z.string(),
  range: Range,
  partitions: z.string(),
  hasUncommitted: z.boolean(),
  records: z.array(SelectedRecord).nullable(),
  file: FileSource.extend({ path: z.string() }),
  runId: z.string(),
  conditions: z.array(Condition).readonly(),
  isCaseSensitive: z.boolean(),
  predicate: z.string(),
  rules: z.array(RuleDraft),
  targetType: z.enum(['topic', 'file']),
  topicTarget: TopicTarget.extend({ topic: z.string() }),
  fileTarget: FileTarget,
  speed: CopySpeed,
  maxSkipped: CopySpec.shape.maxSkipped,
  allow: CopySpec.shape.allow,
  /** Set once the copy has started. */
  copyId: z.string().nullable(),
})
export type CopyDraft = z.infer<typeof CopyDraft>

export type DraftStart = Partial<CopyDraft> & { readonly targetTopic?: string }

export function createDraft(
  connectionId: ConnectionId,
  { targetTopic = '', ...start }: DraftStart = {},
): CopyDraft {
  return {
    sourceType: 'topic',
    connectionId,
    topic: '',
    range: WHOLE_LOG,
    partitions: '',
    hasUncommitted: false,
    records: null,
    file: { type: 'file', path: '' },
    runId: '',
    conditions: [],
    isCaseSensitive: false,
    predicate: '',
    rules: [],
    targetType: 'topic',
    topicTarget: {
      type: 'topic',
      connectionId,
      topic: targetTopic,
      partitioning: 'auto',
      timestamps: 'keep',
      schemas: 'map',
      usesTransactions: true,
    },
    fileTarget: createFileTarget(),
    speed: { type: 'full' },
    maxSkipped: 100,
    copyId: null,
    ...start,
  }
}

/** The dropped files that their pages have not taken yet, by the id of the draft. */
export const droppedFiles = new Map<string, File>()

/** Returns a function that opens a new Copy records tab. `file` is a dropped file to import. */
export function useOpenCopy(): (start?: DraftStart, file?: File) => void {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  return useCallback(
    (start, file) => {
      const id = crypto.randomUUID().slice(0, 8)
      if (file !== undefined) droppedFiles.set(id, file)
      writePageState(`/c/${connectionId}/copy/${id}`, DRAFT_STATE_NAME, {
        value: createDraft(connectionId, start),
        isStored: true,
      })
      openPage(linkTo(copyRoute, { connectionId, id }))
    },
    [connectionId, openPage],
  )
}
