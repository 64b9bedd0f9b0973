import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { AppError } from '#contract/errors'
import { MAX_LOCAL_COPY_RECORDS } from '#contract/kafka/config-files'
import { KafkaVersion, MAX_LOCAL_NAME_CHARACTERS } from '#contract/kafka/local-cluster'
import { type ConnectionId, isLocalId } from '#contract/values'
import { describeMaskingRules } from '#logic/copies/describe-masking-rules'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useJobs } from '../../../domain/app-state/jobs-context.tsx'
import { useSettings } from '../../../domain/app-state/settings-context.tsx'
import { StopJobButton } from '../../../domain/app-state/stop-job-button.tsx'
import { connectionQueries, useConnections } from '../../../domain/connection/connection-context.tsx'
import { openReproduce } from '../../../domain/reproduce/reproduce-host.tsx'
import { mutationProps } from '../../../domain/requests/describe-error.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { LinkButton } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { Dialog, DialogFooter } from '../../../ui/dialog.tsx'
import { NumberField } from '../../../ui/fields/number-field.tsx'
import { SelectField } from '../../../ui/fields/select-field.tsx'
import { Checkbox, TextField } from '../../../ui/fields/text-field.tsx'
import { Progress } from '../../../ui/progress.tsx'
import { parseScopes, SCOPES_EXAMPLE } from '../scopes.ts'

const TITLE = 'Make a local copy'
const NEW_CLUSTER = 'new'

export function LocalCopyDialog({ onClose }: { readonly onClose: () => void }) {
  const queryClient = useQueryClient()
  const openPage = useOpenPage()
  const { profiles, currentId } = useConnections()
  const { maskingRules } = useSettings().settings
  const [sourceId, setSourceId] = useState(
    (isLocalId(currentId) && profiles.find(({ id }) => !isLocalId(id))?.id) || currentId,
  )
  const [targetId, setTargetId] = useState<string>(NEW_CLUSTER)
  const [isSecured, setIsSecured] = useState(false)
  const [scopeText, setScopeText] = useState('')
  const [hasRecords, setHasRecords] = useState(false)
  const [recordCount, setRecordCount] = useState<number | null>(1_000)
  const targets = profiles.filter(({ id }) => isLocalId(id) && id !== sourceId)
  const target = targets.find(({ id }) => id === targetId)
  const name =
    target?.name ??
    `Copy of ${profiles.find(({ id }) => id === sourceId)?.name}`.slice(0, MAX_LOCAL_NAME_CHARACTERS)
  const start = useAction({
    run: async ({ client }) => {
      const scopes = parseScopes(scopeText)
      if (hasRecords && !recordCount) throw new AppError('invalid-input', 'Enter the number of records.')
      await client.brokers.summary({ connectionId: sourceId }) // a source that is down must leave no cluster behind
      const kafkaVersion = KafkaVersion.parse(KafkaVersion.options.at(-1))
      const connectionId =
        target?.id ??
        (await client.localCluster.create({ name, brokerCount: 1, kafkaVersion, isSecured })).connectionId
      setTargetId(connectionId)
      await queryClient.invalidateQueries({ queryKey: connectionQueries.all })
      if (!target?.bootstrapServers) await client.localCluster.start({ connectionId })
      const input = {
        sourceId,
        connectionId,
        scopes,
        recordCount: hasRecords ? (recordCount ?? 0) : 0,
        confirmation: name,
      }
      return { connectionId, ...(await client.configFiles.copyToLocal(input)) }
    },
  })
  if (start.isSuccess) return <CopyProgress {...start.data} onClose={onClose} />
  const toOptions = (list: typeof profiles) =>
    list.map((profile) => ({ value: profile.id, label: profile.name }))
  return (
    <ConfirmDialog
      name="configuration/local-copy"
      title={TITLE}
      confirmLabel="Make copy"
      {...mutationProps(start)}
      {...(target?.guard === 'typed' && { nameToType: name })}
      onCancel={onClose}
      onConfirm={() => start.isPending || start.mutate()}
    >
      <p className="secondary">
        Creates the topics, schemas, ACLs, roles and quotas that the local cluster lacks. Connectors and
        passwords are not copied. The source is not changed.
      </p>
      <p className="secondary">
        For the same offsets, schema ids and group position,{' '}
        <LinkButton
          onClick={() => {
            onClose()
            openPage(routes.groups(sourceId))
            openReproduce({})
          }}
        >
          reproduce a part of it exactly
        </LinkButton>
        .
      </p>
      <SelectField label="Copy of" value={sourceId} options={toOptions(profiles)} onChange={setSourceId} />
      <SelectField
        label="Into"
        value={target?.id ?? NEW_CLUSTER}
        options={[{ value: NEW_CLUSTER, label: 'A new local cluster' }, ...toOptions(targets)]}
        onChange={setTargetId}
      />
      {target === undefined && (
        <Checkbox label="Secure it, so that it can have ACLs" isChecked={isSecured} onChange={setIsSecured} />
      )}
      <TextField
        label="Only"
        isData
        placeholder={SCOPES_EXAMPLE}
        help="Leave empty to include everything."
        value={scopeText}
        onChange={setScopeText}
      />
      <Checkbox label="Copy the newest records, masked" isChecked={hasRecords} onChange={setHasRecords} />
      {hasRecords && (
        <NumberField
          label="Records per topic"
          min={1}
          max={MAX_LOCAL_COPY_RECORDS}
          value={recordCount}
          onChange={setRecordCount}
          help={`Only the masking rules in Settings hide data: ${describeMaskingRules(maskingRules)}.`}
        />
      )}
    </ConfirmDialog>
  )
}

function CopyProgress({
  jobId,
  connectionId,
  onClose,
}: {
  readonly jobId: string
  readonly connectionId: ConnectionId
  readonly onClose: () => void
}) {
  const openPage = useOpenPage()
  const { progress, result = null } = useJobs().find(({ id }) => id === jobId) ?? {}
  const openCopy = () => {
    onClose()
    openPage(routes.topics(connectionId))
  }
  return (
    <Dialog
      name="configuration/copy-progress"
      isOpen
      title={TITLE}
      onClose={onClose}
      onSubmit={openCopy}
      footer={
        <DialogFooter
          confirmLabel="Open the copy"
          cancelLabel="Close"
          onCancel={onClose}
          aside={result === null && <StopJobButton id={jobId} />}
        />
      }
    >
      {result === null && (
        <Progress label="Local copy" ratio={progress?.total ? progress.done / progress.total : 0} />
      )}
      <p className="configuration-result" role="status">
        {result ??
          (progress
            ? `${progress.done} of ${progress.total} ${progress.unit}. The copy continues if you close this dialog.`
            : 'Reading the source…')}
      </p>
    </Dialog>
  )
}
