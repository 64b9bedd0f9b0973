/** What the user can do with a stream, a table or a persistent query. */

import { quoteName } from '#broker/ecosystem/ksql/language/index'
import { AppError } from '#contract/errors'
import type { KsqlQuery, KsqlSource, RemoteEngine } from '#contract/kafka/ksql'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnection, useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import type { MenuAction } from '../../../ui/menu.tsx'
import { newQueryLink } from '../query-tabs.ts'

export const REPROCESS_LABEL = 'Process again from the beginning…'

/** Turns the CREATE statement of something that exists into one that replaces it. */
export function asReplacement(sql: string): string {
  return sql.replace(
    /^CREATE\s+(OR\s+REPLACE\s+)?(STREAM|TABLE)(\s+IF\s+NOT\s+EXISTS)?/i,
    'CREATE OR REPLACE $2',
  )
}

/** Runs one statement. It asks first if the connection requires that, or if the label ends with an ellipsis. */
export function useConfirmedStatement(onSettled: () => unknown, server?: RemoteEngine) {
  const { id: connectionId, name: objectName } = useConnection()
  const { confirm, readOnlyReason } = useGuardedAction()
  const { mutate, error } = useAction({
    run: async (
      { client },
      { label, text, description }: Record<'label' | 'text' | 'description', string>,
    ) => {
      const confirmLabel = label.replace('…', '')
      const consent = await confirm({
        title: text,
        description,
        confirmLabel,
        objectName,
        alwaysNeedsConfirmation: confirmLabel !== label,
      })
      if (consent === null) return
      const { problem } = await client.ksql.execute({
        connectionId,
        server,
        text,
        start: 0,
        end: text.length,
        startAt: 'earliest',
        ...consent,
      })
      if (problem !== null) throw new AppError('invalid-input', problem.message)
    },
    onSettled,
  })
  return { mutate, error, readOnlyReason }
}

/** The first action of a row is what Enter does. */
export function useCatalogActions(refresh: () => unknown) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const openEditor = (draft: string) => openPage(newQueryLink(connectionId, { engine: 'streaming', draft }))
  const { mutate, error, readOnlyReason } = useConfirmedStatement(refresh)
  const change = (label: string, text: string, description: string): MenuAction => ({
    id: label,
    label,
    disabledReason: readOnlyReason,
    onSelect: () => mutate({ label, text, description }),
  })
  const select = (name: string | null): MenuAction[] =>
    name === null
      ? []
      : [
          {
            id: 'select',
            label: 'Query',
            onSelect: () => openEditor(`SELECT * FROM ${quoteName(name)} EMIT CHANGES;`),
          },
        ]
  const actionsOf = (row: KsqlQuery | KsqlSource): MenuAction[] => {
    const edit = {
      id: 'edit',
      label: 'Edit',
      onSelect: () => openEditor(asReplacement(row.sql)),
    }
    if (!('id' in row))
      return [
        ...select(row.name),
        edit,
        change(
          'Drop…',
          `DROP ${row.kind} ${quoteName(row.name)}`,
          `The query that writes to it is terminated. The topic ${row.topic} keeps its records.`,
        ),
      ]
    const id = quoteName(row.id)
    return [
      { id: 'open', label: 'Open', onSelect: () => openPage(routes.streamQuery(connectionId, row.id)) },
      ...select(row.sink),
      edit,
      row.state === 'paused' || row.state === 'failed'
        ? change(
            row.state === 'failed' ? 'Restart' : 'Resume',
            `RESUME ${id}`,
            'The query resumes at the next record.',
          )
        : change('Pause', `PAUSE ${id}`, 'The query keeps its state and its position.'),
      row.sink === null || /^INSERT/i.test(row.sql)
        ? change(
            REPROCESS_LABEL,
            `REPROCESS ${id}`,
            'The query discards its state and reads its sources again. The records that it has already written are kept, and are written a second time.',
          )
        : change(
            REPROCESS_LABEL,
            `REPROCESS ${id} DELETE TOPIC`,
            `The topic of ${row.sink} and the topics of downstream queries are deleted. They are filled again from the records that remain in the sources. Empty any database table that a sink fills from them. This cannot be undone.`,
          ),
      change(
        'Terminate…',
        `TERMINATE ${id}`,
        'The query is terminated permanently, and its state is deleted. The records that it has written are kept.',
      ),
    ]
  }
  return { actionsOf, error }
}
