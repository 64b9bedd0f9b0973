import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import type { FlinkTranslation } from '#contract/kafka/ksql'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../../bridge/client-context.tsx'
import { contractQuery } from '../../../bridge/contract-requests.ts'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useConnections } from '../../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { Button } from '../../../ui/button.tsx'
import { CodeEditor } from '../../../ui/code-editor/code-editor.tsx'
import { CopyButton } from '../../../ui/copy-button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../../ui/dialog.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { newQueryLink } from '../query-tabs.ts'
import { remoteEnginesOf } from './remote-engines.ts'
import './engines.css'

const EDITOR_HEIGHT = 400
const MAX_EXCERPT_CHARACTERS = 60

interface RunOnFlinkDialogProps {
  /** The connection whose built-in engine knows the streams and tables of the query. */
  readonly connectionId: ConnectionId
  /** A SELECT, a CREATE … AS SELECT or an INSERT INTO … SELECT, or a script that ends with one. */
  readonly sql: string
  /** Default: `earliest`. */
  readonly startAt?: 'earliest' | 'latest'
  readonly onClose: () => void
}

/** Shows a query in Flink SQL. It runs in a new tab of any connection that names a gateway, under that connection's write protection. */
export function RunOnFlinkDialog({
  connectionId,
  sql,
  startAt = 'earliest',
  onClose,
}: RunOnFlinkDialogProps) {
  const openPage = useOpenPage()
  const targets = useConnections().profiles.filter((profile) => remoteEnginesOf(profile).includes('flink'))
  const [chosenId, setChosenId] = useState<string>(connectionId)
  const target = targets.find(({ id }) => id === chosenId) ?? targets[0]
  const targetId = target?.id ?? connectionId
  const { readOnlyReason } = useGuardedAction(targetId)
  const input = {
    connectionId,
    targetId,
    text: sql,
    start: 0,
    end: sql.length,
    startAt,
  }
  const { data, error } = useQuery({
    ...contractQuery(useClient(), 'ksql.translate', input),
    gcTime: 0,
    retry: false,
  })
  const flinkSql = data?.sql ?? null
  const open = (runsAtOnce: boolean) => {
    onClose()
    openPage(newQueryLink(targetId, { engine: 'streaming', server: 'flink', draft: flinkSql, runsAtOnce }))
  }
  const openReason =
    flinkSql === null
      ? 'There is no Flink SQL to run.'
      : target === undefined
        ? 'No connection has a Flink SQL Gateway configured.'
        : null
  const isChange = /^INSERT INTO /m.test(flinkSql ?? '')
  return (
    <Dialog
      name="sql/run-on-flink"
      isOpen
      title="Run on Flink"
      width={1040}
      onClose={onClose}
      result={error && <DialogProblem>{errorMessage(error)}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel={isChange ? 'Start the job' : 'Run'}
          disabledReason={openReason ?? (isChange ? readOnlyReason : null)}
          onCancel={onClose}
          onConfirm={() => open(true)}
          aside={
            <div className="row">
              <Button disabledReason={openReason} onClick={() => open(false)}>
                Open in the editor
              </Button>
              {flinkSql !== null && <CopyButton text={flinkSql} what="the Flink SQL" />}
            </div>
          }
        />
      }
    >
      {target === undefined ? (
        <p className="secondary">
          No connection has a Flink SQL Gateway configured. Add one under “Use ksqlDB or Flink” in the
          settings of a connection, or copy the SQL.
        </p>
      ) : (
        <SelectField
          label="Connection"
          help={`The job runs on ${target.security.flinkUrl}, and uses the topics of this connection.`}
          value={target.id}
          options={targets.map(({ id, name }) => ({ value: id, label: name }))}
          onChange={setChosenId}
        />
      )}
      {data === undefined ? (
        error === null && <p role="status">Translating…</p>
      ) : (
        <Translation translation={data} source={sql} />
      )}
    </Dialog>
  )
}

function Translation({
  translation,
  source,
}: {
  readonly translation: FlinkTranslation
  readonly source: string
}) {
  const { sql, problems, warnings, differences } = translation
  if (sql === null)
    return (
      <section className="flink-notes" role="alert">
        <h3>This query cannot run on Flink</h3>
        <ul>
          {problems.map(({ message, start, end }) => (
            <li key={message}>
              {message}{' '}
              {end > start && end - start <= MAX_EXCERPT_CHARACTERS && (
                <code>{source.slice(start, end)}</code>
              )}
            </li>
          ))}
        </ul>
      </section>
    )
  const login = sql.includes('{loupe:secret}')
    ? ['Loupe replaces each placeholder with the connection’s credentials and sends them to the gateway.']
    : []
  return (
    <div className="flink-translation">
      <CodeEditor label="Flink SQL" language="sql" value={sql} height={EDITOR_HEIGHT} wrapsLines />
      <section
        className="flink-notes"
        style={{ maxHeight: EDITOR_HEIGHT }}
        tabIndex={0}
        role="group"
        aria-label="Notes"
      >
        <Notes title="Before it runs" notes={[...warnings, ...login]} />
        <Notes
          title="Where Flink differs"
          notes={differences.length > 0 ? differences : ['There are no known differences for this query.']}
        />
      </section>
    </div>
  )
}

function Notes({ title, notes }: { readonly title: string; readonly notes: readonly string[] }) {
  return (
    notes.length > 0 && (
      <>
        <h3>{title}</h3>
        <ul>
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      </>
    )
  )
}
