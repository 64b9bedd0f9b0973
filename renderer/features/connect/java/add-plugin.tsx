import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import { formatBytes } from '#broker/data'
import { FILE_CHUNK_BYTES } from '#contract/kafka/sql'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { useClient } from '../../../bridge/client-context.tsx'
import { connectionKey, contractQuery } from '../../../bridge/contract-requests.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { StateDot } from '../../../ui/badge.tsx'
import { Button, LinkButton } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { TextField } from '../../../ui/fields/text-field.tsx'
import { useConnectCluster } from '../connect-cluster.ts'

interface AddPluginProps {
  /** The plugin that gets the jars. */
  readonly extending?: string
  readonly suggestion?: string
  readonly onAdded?: () => void
}

/** Takes a file, a path or coordinates, and asks before it downloads anything. A failure keeps the input. */
export function AddPlugin({ extending, suggestion = '', onAdded }: AddPluginProps) {
  const [text, setText] = useState(suggestion)
  const [source, setSource] = useState<File | string | null>(null)
  const input = useRef<HTMLInputElement>(null)
  const submit = () => text.trim() !== '' && setSource(text.trim())
  const onDrag = (event: React.DragEvent) => {
    event.preventDefault()
    if (event.type === 'drop') setSource(event.dataTransfer.files[0] ?? null)
  }
  return (
    <>
      {/* oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- Its button does the same. */}
      <div className="java-drop secondary" onDragOver={onDrag} onDrop={onDrag}>
        Drop a zip or jar, or <LinkButton onClick={() => input.current?.click()}>choose a file</LinkButton>
        <input
          ref={input}
          hidden
          type="file"
          accept=".zip,.jar"
          aria-label="Plugin file"
          value=""
          onChange={(event) => setSource(event.currentTarget.files?.[0] ?? null)}
        />
      </div>
      <div className="row java-source">
        <TextField
          className="fill"
          label="Or Maven coordinates, or a folder"
          placeholder="group:artifact:version"
          isData
          value={text}
          onChange={setText}
          onKeyDown={(event) => event.key === 'Enter' && submit()}
        />
        <Button onClick={submit}>Add</Button>
      </div>
      <p className="secondary">
        A plugin is a program. It can read your files and use the network, so add only plugins that you trust.
      </p>
      {source !== null && (
        <AddDialog
          source={source}
          extending={extending}
          hasRepository={typeof source === 'string' && /^[\w.-]+(:[\w.+-]+){2,3}$/.test(source)}
          onClose={(isAdded) => {
            setSource(null)
            if (!isAdded) return
            setText('')
            onAdded?.()
          }}
        />
      )}
    </>
  )
}

/** Confirms and adds one plugin. */
export function AddDialog({
  source,
  extending,
  hasRepository = false,
  onClose,
}: {
  readonly source: File | string
  readonly extending?: string | undefined
  /** True if the user can name another Maven repository. */
  readonly hasRepository?: boolean
  readonly onClose: (isAdded: boolean) => void
}) {
  const client = useClient()
  const cluster = useConnectCluster()
  const queries = useQueryClient()
  const setup = useQuery({ ...contractQuery(client, 'javaPlugins.setup', {}), staleTime: 0 }).data
  const [repository, setRepository] = useState('')
  const [step, setStep] = useState('')
  const add = useAction({
    run: async ({ client }) => {
      let path = typeof source === 'string' ? source : ''
      for (let offset = 0; typeof source !== 'string' && offset <= source.size; offset += FILE_CHUNK_BYTES) {
        setStep(`Copied ${formatBytes(offset)} of ${formatBytes(source.size)}`)
        const base64 = new Uint8Array(
          await source.slice(offset, offset + FILE_CHUNK_BYTES).arrayBuffer(),
        ).toBase64()
        path = await client.javaPlugins.upload({ name: source.name, offset, base64 })
      }
      setStep('Getting and checking the jars')
      await client.javaPlugins.add({ source: path, extending, repository: repository.trim() || undefined })
      await client.javaPlugins.control({ ...cluster, action: 'start' })
    },
    onSuccess: () => {
      void queries.invalidateQueries({ queryKey: connectionKey(cluster.connectionId) })
      onClose(true)
    },
  })
  return (
    <ConfirmDialog
      name="connect/add-a-java-plugin"
      title="Add a Java plugin"
      confirmLabel="Add plugin"
      isBusy={add.isPending || setup === undefined}
      problem={add.isError ? errorMessage(add.error) : (setup?.problem ?? null)}
      onConfirm={() => add.isPending || add.mutate()}
      onCancel={() => {
        onClose(false)
      }}
    >
      <p className="mono connector-trace">
        {typeof source === 'string' ? source : `${source.name} (${formatBytes(source.size)})`}
      </p>
      {hasRepository && (
        <TextField
          label="Maven repository, if it is not on Maven Central"
          placeholder="https://repo.example.com/maven"
          isData
          value={repository}
          onChange={setRepository}
        />
      )}
      {setup !== undefined && setup.downloadBytes > 0 && (
        <p>
          The first plugin also downloads Kafka Connect ({formatBytes(setup.downloadBytes)}) with your Maven.
          To work offline, choose a Kafka folder under Java settings.
        </p>
      )}
      <p className="secondary">The Java worker restarts, and its connectors continue from their offsets.</p>
      {add.isPending && <StateDot tone="busy" label={step} />}
    </ConfirmDialog>
  )
}
