import { useEffect, useState } from 'react'
import { type ConnectorConfig } from '#contract/kafka/connect'
import { useAction } from '../../../bridge/actions/use-action.ts'
import { errorMessage } from '../../../domain/requests/describe-error.tsx'
import { Button } from '../../../ui/button.tsx'
import { TextArea } from '../../../ui/fields/text-field.tsx'
import { Section } from '../../../ui/layout/section.tsx'
import { useConnectCluster } from '../connect-cluster.ts'

/** Also takes a config that is pasted anywhere else on the page. */
export function PasteConfig({ onRead }: { readonly onRead: (config: ConnectorConfig) => void }) {
  const { connectionId } = useConnectCluster()
  const [text, setText] = useState('')
  const read = useAction({
    run: async ({ client }) =>
      client.connect.storeSecrets({ connectionId, config: await client.connect.readConfig({ text }) }),
    onSuccess: (config) => onRead(config),
  })
  useEffect(() => {
    const onPaste = (event: ClipboardEvent) => {
      const pasted = event.clipboardData?.getData('text') ?? ''
      if (event.target instanceof HTMLTextAreaElement || !/connector\.class|KafkaConnector/.test(pasted))
        return
      event.preventDefault()
      setText(pasted)
    }
    window.addEventListener('paste', onPaste)
    return () => window.removeEventListener('paste', onPaste)
  }, [])
  return (
    <Section title="Or paste a config">
      <p className="secondary">
        Paste a config from a tutorial or from another worker. Loupe identifies the connector and fills in the
        form.
      </p>
      <TextArea
        ariaLabel="Config to paste"
        placeholder="JSON, properties, a curl command, CREATE CONNECTOR or Strimzi’s YAML"
        value={text}
        onChange={setText}
        error={read.isError ? errorMessage(read.error) : undefined}
        rows={12}
        isData
      />
      <div className="row">
        <span className="fill section-help">Loupe moves passwords to its secret store</span>
        <Button
          variant={text === '' ? 'default' : 'primary'}
          isBusy={read.isPending}
          onClick={() => read.mutate()}
        >
          Use this config
        </Button>
      </div>
    </Section>
  )
}
