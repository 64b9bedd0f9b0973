import { useState } from 'react'
import { describePlace, haveSameLogin, RemoteTier } from '#contract/types/remote-tier'
import { useAction } from '../../bridge/actions/use-action.ts'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'
import { Checkbox, TextField } from '../../ui/fields/text-field.tsx'
import type { ClusterDialogProps } from './cluster-dialog-props.ts'
import { useRemoteTierDraft } from './use-remote-tier-draft.ts'

const TYPES = [
  { value: 'default', label: 'Data directory' },
  { value: 'folder', label: 'Another folder' },
  { value: 's3', label: 'S3 bucket' },
] as const

/** Selects where the cluster keeps the remote segments of tiered topics. */
export function RemoteTierDialog({ status, onClose }: ClusterDialogProps) {
  const {
    connectionId,
    settings: { remoteTier: savedTier },
  } = status
  const { draft, isEdited, update, discard } = useRemoteTierDraft(status)
  const [secret, setSecret] = useState('')
  const [copiesObjects, setCopiesObjects] = useState(true)
  const [showsProblems, setShowsProblems] = useState(false)
  const parsed = RemoteTier.safeParse(draft)

  const save = useAction({
    run: ({ client }, tier: RemoteTier) => {
      const input = { connectionId, tier, secretAccessKey: secret, copiesObjects }
      return client.localCluster.setRemoteTier(input)
    },
    onSuccess: onClose,
  })
  const field = (name: Exclude<keyof typeof draft, 'type'>) => ({
    isData: true,
    value: draft[name],
    onChange: (value: string) => update({ [name]: value }),
    error: showsProblems ? parsed.error?.issues.find(({ path }) => path[0] === name)?.message : null,
  })
  return (
    <ConfirmDialog
      name="local-cluster/tiered-storage"
      title="Tiered storage"
      confirmLabel={status.state === 'stopped' ? 'Save' : 'Save and restart'}
      isBusy={save.isPending}
      problem={save.isError && save.variables?.type === draft.type ? errorMessage(save.error) : null}
      aside={
        isEdited && (
          <Button
            variant="quiet"
            onClick={() => {
              discard()
              onClose()
            }}
          >
            Discard draft
          </Button>
        )
      }
      onCancel={onClose}
      onConfirm={() => {
        setShowsProblems(true)
        if (parsed.success && !save.isPending) save.mutate(parsed.data)
      }}
    >
      <div>
        <Segmented
          label="Remote tier"
          options={TYPES}
          value={draft.type}
          onChange={(type) => update({ type })}
        />
      </div>
      <p className="secondary">
        Tiered topics move their older segments here. To tier a topic, choose Tiered storage when you create
        it, or set its config remote.storage.enable to true.{' '}
        {draft.type === 'default'
          ? 'Snapshots contain them.'
          : 'Snapshots do not include these segments, and the segments remain when you delete the cluster.'}
      </p>
      {draft.type === 'folder' && (
        <TextField label="Folder" placeholder="~/kafka-remote" {...field('folder')} />
      )}
      {draft.type === 's3' && (
        <>
          <TextField
            label="Endpoint"
            placeholder="Empty for AWS, or http://127.0.0.1:9000"
            {...field('endpoint')}
          />
          <TextField label="Bucket" {...field('bucket')} />
          <TextField label="Region" {...field('region')} />
          <TextField label="Access key ID" {...field('accessKeyId')} />
          <TextField
            label="Secret access key"
            placeholder={haveSameLogin(draft, savedTier) ? 'Saved' : ''}
            help="Stored encrypted, like the password of a connection."
            isSecret
            isData
            value={secret}
            onChange={setSecret}
          />
        </>
      )}
      {describePlace(draft) !== describePlace(savedTier) && (
        <Checkbox
          label={`Copy the segments from ${describePlace(savedTier)}`}
          help={
            copiesObjects
              ? 'The originals are kept.'
              : 'Records that exist only in the remote tier become unreadable.'
          }
          isChecked={copiesObjects}
          onChange={setCopiesObjects}
        />
      )}
    </ConfirmDialog>
  )
}
