import { RotateCcw } from 'lucide-react'
import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import type { AppClient } from '#contract'
import type { ConfigEntry, ConfigSource } from '#contract/kafka/brokers'
import { readableConfigValue, readConfigValue } from '#logic/changes/config-units'
import { useAction } from '../../bridge/actions/use-action.ts'
import { Badge, type Tone } from '../../ui/badge.tsx'
import { Button, IconButton } from '../../ui/button.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { ConfigValueField } from './config-value-field.tsx'

const SOURCE_BADGES: Readonly<Record<ConfigSource, readonly [word: string, tone: Tone]>> = {
  topic: ['Topic', 'accent'],
  group: ['Group', 'accent'],
  broker: ['Broker', 'accent'],
  brokerDefault: ['Cluster default', 'accent'],
  static: ['server.properties', 'neutral'],
  default: ['Default', 'neutral'],
  unknown: ['Unknown', 'neutral'],
}

/** Runs in the row's action, with that action's client. */
export type WriteConfig = (client: AppClient, name: string, value: string | null) => Promise<unknown>

export interface ConfigRowProps {
  readonly config: ConfigEntry
  /** Sets the value, or removes the override if `value` is null. Undefined if the config is read-only. */
  readonly onChange?: WriteConfig
  /** Stages the new value instead of applying it. */
  readonly onStage?: WriteConfig
}

type EditState = { readonly draft: string; readonly problem: string | null }

interface Edit {
  readonly value: string | null
  /** The text of the editor, or null for the Reset button. */
  readonly draft: string | null
  readonly isStaged: boolean
}

export function ConfigRow({ config, onChange, onStage }: ConfigRowProps) {
  const [editState, setEditState] = useState<EditState | null>(null)
  const valueButtonRef = useRef<HTMLButtonElement>(null)
  const shouldRefocus = useRef(false)
  const canEdit = onChange !== undefined && !config.isReadOnly
  const [sourceLabel, sourceTone] = SOURCE_BADGES[config.source]
  const isOverridden = config.source === 'topic' || config.source === 'broker' || config.source === 'group'
  // On a busy machine, the next frame can come before the button is back.
  useEffect(() => {
    if (editState !== null || !shouldRefocus.current) return
    shouldRefocus.current = false
    valueButtonRef.current?.focus()
  }, [editState])
  // A late response leaves alone what the user has typed since the request.
  const write = useAction({
    run: ({ client }, { value, isStaged }: Edit) =>
      (isStaged ? onStage : onChange)?.(client, config.name, value),
    onError: (error) =>
      setEditState((current) => ({
        draft: current?.draft ?? config.value ?? '',
        problem: errorMessage(error),
      })),
    onSuccess: (_result, { draft }) => {
      if (draft === null) valueButtonRef.current?.focus() // the Reset button is gone
    },
  })
  const save = (draft: string, isStaged: boolean) => {
    const { value } = readConfigValue(config.name, draft, config.type)
    if (value === undefined) return
    shouldRefocus.current = true
    setEditState({ draft, problem: null })
    // The editor closes after a success or an abort. After a failure, it shows the problem.
    const onSettled = () =>
      setEditState((current) => (current?.draft === draft && current.problem === null ? null : current))
    write.mutate({ value, draft, isStaged }, { onSettled })
  }
  const cancel = () => {
    void write.cancel()
    shouldRefocus.current = true
    setEditState(null)
  }
  return (
    <tr className={editState === null ? 'config-row' : 'config-row config-row--editing'}>
      <th scope="row">
        <span className="mono config-name" title={config.documentation}>
          {config.name}
        </span>
        {editState !== null && <p className="config-help">{config.documentation}</p>}
      </th>
      <td>
        {editState === null ? (
          <ConfigValue
            config={config}
            canEdit={canEdit}
            buttonRef={valueButtonRef}
            onEdit={() => setEditState({ draft: config.value ?? '', problem: null })}
          />
        ) : (
          <ConfigEditor
            config={config}
            editState={editState}
            isBusy={write.isPending}
            onDraftChange={(draft) => setEditState({ draft, problem: null })}
            onSave={() => save(editState.draft, false)}
            onStage={onStage === undefined ? null : () => save(editState.draft, true)}
            onCancel={cancel}
          />
        )}
      </td>
      <td>
        <Badge tone={sourceTone}>{sourceLabel}</Badge>
      </td>
      <td className="config-actions">
        {canEdit && isOverridden && editState === null && (
          <IconButton
            isSmall
            label={`Reset ${config.name} to ${config.defaultValue ?? 'its default'}`}
            icon={<RotateCcw size={13} />}
            onClick={() => write.mutate({ value: null, draft: null, isStaged: false })}
          />
        )}
      </td>
    </tr>
  )
}

interface ConfigValueProps {
  readonly config: ConfigEntry
  readonly canEdit: boolean
  readonly buttonRef: React.Ref<HTMLButtonElement>
  readonly onEdit: () => void
}

function ConfigValue({ config, canEdit, buttonRef, onEdit }: ConfigValueProps) {
  const readableValue = readableConfigValue(config.name, config.value)
  const rawText = config.isSensitive
    ? '••••••••'
    : config.value === null || config.value === ''
      ? '(empty)'
      : config.value
  const content = (
    <>
      {readableValue !== null && <span className="config-human">{readableValue}</span>}{' '}
      <span className={readableValue === null ? 'mono config-raw' : 'mono config-raw muted'}>{rawText}</span>
    </>
  )
  if (!canEdit) {
    return (
      <span
        className="config-value"
        title={
          config.isReadOnly
            ? 'The broker reads this config when it starts. It cannot be changed here.'
            : undefined
        }
      >
        {content}
      </span>
    )
  }
  return (
    <button
      ref={buttonRef}
      type="button"
      className="config-value config-value--button"
      data-config={config.name}
      aria-label={`Edit ${config.name}: ${readableValue === null ? '' : `${readableValue} `}${rawText}`}
      onClick={onEdit}
    >
      {content}
    </button>
  )
}

interface ConfigEditorProps {
  readonly config: ConfigEntry
  readonly editState: EditState
  readonly isBusy: boolean
  readonly onDraftChange: (draft: string) => void
  readonly onSave: () => void
  readonly onStage: (() => void) | null
  readonly onCancel: () => void
}

function ConfigEditor({
  config,
  editState,
  isBusy,
  onDraftChange,
  onSave,
  onStage,
  onCancel,
}: ConfigEditorProps) {
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => {
    input.current?.focus()
  }, [editState.problem])
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter') onSave()
    else if (event.key === 'Escape') {
      event.stopPropagation()
      onCancel()
    }
  }
  return (
    <div data-form="changes/config-row" className="config-editor" data-fields>
      <ConfigValueField
        config={config}
        ariaLabel={config.name}
        value={editState.draft}
        onChange={onDraftChange}
        onKeyDown={onKeyDown}
        inputRef={input}
        error={editState.problem}
        className="fill"
      />
      <Button variant="primary" isBusy={isBusy} onClick={onSave}>
        Save
      </Button>
      {onStage !== null && (
        <Button usesFields onClick={onStage}>
          Stage
        </Button>
      )}
      <Button variant="quiet" onClick={onCancel}>
        Cancel
      </Button>
    </div>
  )
}
