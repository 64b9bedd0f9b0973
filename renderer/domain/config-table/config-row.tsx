import { RotateCcw } from 'lucide-react'
import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import type { ConfigEntry, ConfigSource } from '#contract/brokers'
import { AppError } from '#contract/errors'
import { readableConfigValue, readConfigValue } from '#contract/logic/changes/config-units'
import { findStartedAction, runningActions } from '../../ui/actions/running-actions.ts'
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

export interface ConfigRowProps {
  readonly config: ConfigEntry
  /** Sets the value, or removes the override if `value` is null. Undefined if the config is read-only. */
  readonly onChange?: (name: string, value: string | null) => Promise<void>
  /** Stages the new value instead of applying it. */
  readonly onStage?: (name: string, value: string | null) => Promise<void>
}

type EditState = { readonly draft: string; readonly isBusy: boolean; readonly problem: string | null }

export function ConfigRow({ config, onChange, onStage }: ConfigRowProps) {
  const [editState, setEditState] = useState<EditState | null>(null)
  const valueButtonRef = useRef<HTMLButtonElement>(null)
  const shouldRefocus = useRef(false)
  const actionId = useRef<string | null>(null)
  const canEdit = onChange !== undefined && !config.isReadOnly
  const [sourceLabel, sourceTone] = SOURCE_BADGES[config.source]
  const isOverridden = config.source === 'topic' || config.source === 'broker' || config.source === 'group'
  const stopEditing = () => {
    shouldRefocus.current = true
    setEditState(null)
  }
  // On a busy machine, the next frame can come before the button is back.
  useEffect(() => {
    if (editState !== null || !shouldRefocus.current) return
    shouldRefocus.current = false
    valueButtonRef.current?.focus()
  }, [editState])
  const apply = async (value: string | null, changeOrStage = onChange) => {
    if (changeOrStage === undefined) return
    setEditState((current) => ({ draft: current?.draft ?? '', isBusy: true, problem: null }))
    try {
      await changeOrStage(config.name, value)
      stopEditing()
    } catch (error) {
      if (error instanceof AppError && error.code === 'cancelled') return stopEditing()
      setEditState((current) => ({
        draft: current?.draft ?? '',
        isBusy: false,
        problem: errorMessage(error),
      }))
    }
  }
  const save = (text: string, changeOrStage: ConfigRowProps['onChange']) => {
    const { value } = readConfigValue(config.name, text, config.type)
    if (value === undefined) return
    actionId.current = findStartedAction(() => void apply(value, changeOrStage)) ?? actionId.current
  }
  const cancel = () => {
    runningActions
      .get()
      .get(actionId.current ?? '')
      ?.cancel()
    stopEditing()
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
            onEdit={() => setEditState({ draft: config.value ?? '', isBusy: false, problem: null })}
          />
        ) : (
          <ConfigEditor
            config={config}
            editState={editState}
            onDraftChange={(draft) => setEditState({ ...editState, draft, problem: null })}
            onSave={() => save(editState.draft, onChange)}
            onStage={onStage === undefined ? null : () => save(editState.draft, onStage)}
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
            onClick={() => void apply(null)}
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
      {readableValue !== null && <span className="config-human">{readableValue}</span>}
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
      aria-label={`Edit ${config.name}: ${readableValue === null ? '' : readableValue}${rawText}`}
      onClick={onEdit}
    >
      {content}
    </button>
  )
}

interface ConfigEditorProps {
  readonly config: ConfigEntry
  readonly editState: EditState
  readonly onDraftChange: (draft: string) => void
  readonly onSave: () => void
  readonly onStage: (() => void) | null
  readonly onCancel: () => void
}

function ConfigEditor({ config, editState, onDraftChange, onSave, onStage, onCancel }: ConfigEditorProps) {
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => {
    if (!editState.isBusy) input.current?.focus()
  }, [editState.isBusy])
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
      <Button variant="primary" isBusy={editState.isBusy} onClick={onSave}>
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
