import { useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import { quoteName } from '#broker/ecosystem/ksql/language/index'
import { AppError } from '#contract/errors'
import type { DryRunSummary, RecordView } from '#contract/kafka/stream-debug'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnection, useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { Button } from '../../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../../ui/dialog.tsx'
import { Checkbox } from '../../../ui/fields/text-field.tsx'
import { Properties } from '../../../ui/layout/page.tsx'
import { PlainTable } from '../../../ui/plain-table.tsx'
import { textOfKey } from './debug-text.ts'
import { FieldList, useTimeText } from './record-parts.tsx'
import type { OpenDryRun } from './use-dry-run.ts'

interface ReviewDialogProps {
  readonly run: OpenDryRun
  readonly effect: NonNullable<DryRunSummary['effect']>
  readonly onGoTo: (index: number) => void
  readonly onClose: () => void
}

export function describeComparison({ differenceCount }: NonNullable<DryRunSummary['comparison']>): string {
  return differenceCount === 0
    ? 'Same results as the running version'
    : `${plural(differenceCount, 'result differs', 'results differ')} from the running version`
}

/** Says what the statement of a dry run would create, keep and change, and runs it. */
export function ReviewDialog({ run, effect, onGoTo, onClose }: ReviewDialogProps) {
  const { comparison, stores, items, text } = run
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const timeText = useTimeText()
  const { name: objectName } = useConnection()
  const { confirm, readOnlyReason } = useGuardedAction()
  const title = `${comparison === null ? 'Start' : 'Replace'} the query of ${run.stages.at(-1)?.title}`
  const [isReprocessed, setIsReprocessed] = useState(false)
  const { mutate, error, isPending } = useAction({
    run: async ({ client }) => {
      const consent = await confirm({
        title,
        description: 'The statements of the dry run are executed.',
        confirmLabel: 'Apply',
        isDestructive: isReprocessed,
        objectName,
      })
      if (consent === null) return
      const sql =
        isReprocessed && comparison
          ? `${text}\n;REPROCESS ${quoteName(comparison.queryId)} DELETE TOPIC;`
          : text
      const script = { connectionId, text: sql, start: 0, end: sql.length, startAt: 'earliest' } as const
      const { problem } = await client.ksql.execute({ ...script, ...consent })
      if (problem !== null) throw new AppError('invalid-input', problem.message)
      const { queries } = await client.ksql.catalog({ connectionId })
      const query = queries.findLast(({ id, sink }) =>
        comparison ? id === comparison.queryId : sink === run.stages.at(-1)?.title,
      )
      onClose()
      if (query !== undefined) openPage(routes.streamQuery(connectionId, query.id))
    },
  })
  const list = (names: readonly string[]) => names.join(', ') || 'None'
  const side = (record: RecordView | null) =>
    record === null ? <i className="muted">no row</i> : <FieldList fields={record.value} />
  const problem = effect.problem ?? (error && errorMessage(error))
  return (
    <Dialog
      name="sql/review"
      isOpen
      isTextOnly
      width={820}
      title={title}
      onClose={onClose}
      result={problem && <DialogProblem>{problem}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel="Apply"
          isBusy={isPending}
          disabledReason={readOnlyReason ?? effect.problem}
          onCancel={onClose}
          onConfirm={() => mutate()}
        />
      }
    >
      {effect.problem === null && (
        <Properties
          items={[
            ['New topics', list(effect.newTopics)],
            [
              'Starts',
              effect.isReplacement && !isReprocessed
                ? 'At the offsets of the running version. Results that it has already written do not change.'
                : 'At the beginning of its topics',
            ],
            ...(effect.isReplacement && !isReprocessed
              ? [['State that is kept', list(stores.map(({ label }) => label))] as const]
              : []),
          ]}
        />
      )}
      {comparison !== null && (
        <>
          <Checkbox
            label="Process again from the beginning"
            help="Deletes the result topic and the topics of downstream queries, and then fills them again. This cannot be undone."
            isChecked={isReprocessed}
            onChange={setIsReprocessed}
          />
          <Properties
            items={[
              ['Added columns', list(comparison.addedColumns)],
              ['Removed columns', list(comparison.removedColumns)],
              [
                'Results',
                `${describeComparison(comparison)}, on ${plural(items.length, 'record')}.${comparison.differenceCount > comparison.differences.length ? ` These are the first ${comparison.differences.length}.` : ''}`,
              ],
            ]}
          />
          {comparison.differences.length > 0 && (
            <PlainTable className="debug-change debug-differences" label="Results that differ">
              <thead>
                <tr>
                  {['Key', 'Running version', 'New version', 'Record'].map((header) => (
                    <th key={header}>{header}</th>
                  ))}
                </tr>
              </thead>
              <tbody>
                {[...comparison.differences.entries()].map(([id, { index, before, after }]) => {
                  const { key = [], window = null } = after ?? before ?? {}
                  return (
                    <tr key={id}>
                      <td>
                        {textOfKey(key)}
                        {window && `, ${timeText(window.startMs)}`}
                      </td>
                      <td>{side(before)}</td>
                      <td>{side(after)}</td>
                      <td>
                        <Button isSmall variant="quiet" onClick={() => onGoTo(index)}>
                          Go to {formatInteger(index + 1)}
                        </Button>
                      </td>
                    </tr>
                  )
                })}
              </tbody>
            </PlainTable>
          )}
        </>
      )}
    </Dialog>
  )
}
