import { formatBytes } from '#broker/data'
import type { PayloadInput } from '#contract/kafka/producing'
import { PayloadText } from '../../../domain/records/payload-text.tsx'
import { Bytes } from '../../../domain/values/values.tsx'
import { looksLikeJson } from './json-problem.ts'
import type { PrepareResult } from './prepare-record.ts'

/** Maximum length of a value in the preview. */
const MAX_CHARACTERS = 100_000

/** Previews the record that will be sent, after all `{{…}}` placeholders are expanded. */
export function RecordPreviewPane({ prepareResult }: { readonly prepareResult: PrepareResult }) {
  const { record, sizeBytes } = prepareResult
  return (
    <div className="produce-preview" role="region" aria-label="Preview">
      <dl>
        <dt>Key</dt>
        <dd>
          <PreviewPayload input={record.key} />
        </dd>
        {/* Header names can repeat, so the React key is the index. */}
        {record.headers.map((header, index) => (
          <div key={index} className="produce-preview-header">
            <dt>Header</dt>
            <dd>
              <span className="json-key mono">{header.key}:</span> <PreviewPayload input={header.value} />
            </dd>
          </div>
        ))}
        <dt>Size</dt>
        <dd>
          <Bytes value={sizeBytes} />{' '}
          <span className="muted">including key and headers, before compression</span>
        </dd>
      </dl>
      <PreviewPayload input={record.value} />
    </div>
  )
}

function PreviewPayload({ input }: { readonly input: PayloadInput }) {
  switch (input.type) {
    case 'null':
    case 'empty':
      return <PayloadText kind={input.type} text="" />
    case 'base64':
      return (
        <span className="muted">{formatBytes(Math.floor((input.base64.length * 3) / 4))} of binary data</span>
      )
    case 'text':
      return (
        <PayloadText
          kind={looksLikeJson(input.text) ? 'json' : 'text'}
          text={input.text.slice(0, MAX_CHARACTERS)}
          isTruncated={input.text.length > MAX_CHARACTERS}
        />
      )
  }
}
