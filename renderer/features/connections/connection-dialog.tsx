import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import {
  type ConnectionProfile,
  type Environment,
  type GuardMode,
  NO_CONNECTION_SECURITY,
} from '#contract/app/connections'
import type { PastedSettings } from '#logic/client-config/read-settings'
import { connectionDialogStore } from '../../domain/connection/connection-dialog-store.ts'
import { ConnectionUses } from '../../domain/connection/connection-uses.tsx'
import { ENVIRONMENT_LABELS, GUARD_EXPLANATIONS, GUARD_LABELS } from '../../domain/connection/environment.ts'
import { LoginPromptBanner } from '../../domain/connection/login-prompt-banner.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { useStore } from '../../lib/create-store.ts'
import { useOpenPage } from '../../navigation/navigation.tsx'
import { routes } from '../../navigation/routes.ts'
import { Button } from '../../ui/button.tsx'
import { Dialog, DialogFooter, DialogProblem } from '../../ui/dialog.tsx'
import { SelectField } from '../../ui/fields/select-field.tsx'
import { TextField } from '../../ui/fields/text-field.tsx'
import { AcceptanceRequest } from './acceptance-request.tsx'
import { addPin } from './certificate-trust.tsx'
import { ColorPicker } from './color-picker.tsx'
import {
  type ConnectionDraft,
  changeDraft,
  createDraft,
  type LastAction,
  MAX_NAME_LENGTH,
  mergePastedSettings,
  suggestGuard,
  suggestName,
  validateDraft,
  visibleProblems,
} from './connection-form.ts'
import { type TestedSettings, TestResult, useConnectionTest } from './connection-test.tsx'
import { KubernetesFields } from './kubernetes-fields.tsx'
import { NetworkFields } from './network-fields.tsx'
import { PasteField } from './paste-field.tsx'
import { Presets } from './presets.tsx'
import { useRemoveConnection, useSaveConnection } from './queries.ts'
import type { SecurityFieldsProps } from './secret-field.tsx'
import { SecurityFields } from './security-fields.tsx'

/** Shows the connection dialog when it is open. */
export function ConnectionDialogHost() {
  const dialogState = useStore(connectionDialogStore)
  if (dialogState === null) return null
  return <ConnectionDialog {...dialogState} onClose={() => connectionDialogStore.set(null)} />
}

interface ConnectionDialogProps {
  readonly profile: ConnectionProfile | null
  readonly isCopy: boolean
  readonly onClose: () => void
}

function ConnectionDialog({ profile, isCopy, onClose }: ConnectionDialogProps) {
  const [enteredDraft, setDraft] = useState(() => createDraft(profile))
  const [isGuardChosen, setIsGuardChosen] = useState(profile !== null)
  const draft = isGuardChosen ? enteredDraft : { ...enteredDraft, guard: suggestGuard(enteredDraft) }
  const [lastAction, setLastAction] = useState<LastAction>('nothing')
  const [testedSettings, setTestedSettings] = useState<TestedSettings | null>(null)
  const formRef = useRef<HTMLDivElement>(null)
  const hasPastedCluster = useRef(false)
  const supplied = useRef<PastedSettings['supplied']>([])
  const testView = useConnectionTest(testedSettings)
  const save = useSaveConnection()
  const openPage = useOpenPage()
  const problems = visibleProblems(draft, lastAction)
  const updateDraft = (changedFields: Partial<ConnectionDraft>) => {
    if (changedFields.guard !== undefined) setIsGuardChosen(true)
    setDraft((current) => changeDraft(current, changedFields))
  }
  const startTest = (newDraft: ConnectionDraft) => {
    if (lastAction === 'nothing') setLastAction('test')
    const isValid = Object.keys(visibleProblems(newDraft, 'test')).length === 0
    setTestedSettings(
      isValid && !newDraft.security.needsAcceptance
        ? { ...newDraft, supplied: [...supplied.current], ...(profile === null ? {} : { id: profile.id }) }
        : null,
    )
  }
  const submit = () => {
    flushSync(() => setLastAction('save'))
    // The form is taller than the dialog. Focusing the first invalid field scrolls that field into view.
    formRef.current?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
    const namedDraft = { ...draft, name: draft.name.trim() || suggestName(draft) }
    if (Object.keys(validateDraft(namedDraft)).length > 0) return
    const origin = profile && (isCopy ? { copyOf: profile.id } : { id: profile.id })
    save.mutate(
      { ...namedDraft, ...origin },
      {
        onSuccess: (savedProfile) => {
          onClose()
          if (profile === null) openPage(routes.overview(savedProfile.id))
        },
      },
    )
  }
  const onSettingsPasted = (settings: PastedSettings) => {
    // The settings of another cluster replace those pasted before, so that it never receives their password.
    const isCluster = settings.bootstrapServers !== null || settings.label !== ''
    const isOtherCluster = isCluster && hasPastedCluster.current
    hasPastedCluster.current ||= isCluster
    const { bootstrapServers, schemaRegistry, security, secrets } = createDraft(null)
    const baseDraft = isOtherCluster
      ? { ...draft, bootstrapServers, schemaRegistry, security, secrets }
      : draft
    const newDraft = mergePastedSettings(baseDraft, settings)
    if (settings.isReadOnly) setIsGuardChosen(true)
    supplied.current = settings.supplied
    setDraft(newDraft)
    startTest(newDraft)
  }
  const changeAndTest = (change: Partial<ConnectionDraft['security']>) => {
    const newDraft = { ...draft, security: { ...draft.security, ...change } }
    setDraft(newDraft)
    startTest(newDraft)
  }
  const fieldProps = { draft, problems, savedSecrets: profile?.savedSecrets ?? [], onChange: updateDraft }
  return (
    <Dialog
      name="connections/connection"
      isOpen
      title={profile === null ? 'Add connection' : isCopy ? 'Duplicate connection' : 'Edit connection'}
      width={1_008}
      onClose={onClose}
      onSubmit={submit}
      result={
        <>
          <LoginPromptBanner />
          {save.isError && <DialogProblem>{errorMessage(save.error)}</DialogProblem>}
        </>
      }
      footer={
        <DialogFooter
          confirmLabel={profile === null ? 'Save and open' : 'Save'}
          isBusy={save.isPending}
          onCancel={onClose}
          aside={
            <div className="row">
              <Button onClick={() => startTest(draft)}>
                {testedSettings === null ? 'Test' : 'Test again'}
              </Button>
              {profile === null || isCopy ? (
                <span className="muted">Nothing is saved yet</span>
              ) : (
                <RemoveButton profile={profile} onRemoved={onClose} />
              )}
            </div>
          }
        />
      }
    >
      <div className="connection-columns">
        <div className="connection-form" ref={formRef}>
          {draft.security.kubernetes ? (
            <KubernetesFields {...fieldProps} settings={draft.security.kubernetes} />
          ) : (
            profile === null && <PasteField onSettingsPasted={onSettingsPasted} />
          )}
          <TextField
            label="Bootstrap servers"
            value={draft.bootstrapServers}
            onChange={(bootstrapServers) => updateDraft({ bootstrapServers })}
            placeholder="broker-1.example.org:9092,broker-2.example.org:9092"
            error={problems.bootstrapServers}
            isData
            autoFocus={profile !== null}
          />
          <div className="connection-name">
            <TextField
              label="Name"
              value={draft.name}
              onChange={(name) => updateDraft({ name })}
              placeholder={suggestName(draft)}
              maxLength={MAX_NAME_LENGTH}
            />
            <ColorPicker value={draft.color} onChange={(color) => updateDraft({ color })} />
          </div>
          <SafetyFields {...fieldProps} />
          <SecurityFields {...fieldProps} />
          <NetworkFields {...fieldProps} />
        </div>
        {draft.security.needsAcceptance ? (
          <AcceptanceRequest draft={draft} onAccept={() => changeAndTest({ needsAcceptance: false })} />
        ) : testedSettings === null ? (
          <Presets
            onSelect={(security) => updateDraft({ security: { ...NO_CONNECTION_SECURITY, ...security } })}
          />
        ) : (
          <TestResult
            test={testView}
            settings={testedSettings}
            draft={draft}
            onTrust={(certificate) =>
              changeAndTest({ pinnedCertificates: addPin(certificate, draft.security.pinnedCertificates) })
            }
            onUseAddress={(advertised, address) =>
              changeAndTest({ addresses: { ...draft.security.addresses, [advertised]: address } })
            }
          />
        )}
      </div>
    </Dialog>
  )
}

/**
 * The fields for the environment and for the write protection mode, which controls whether changes need a confirmation.
 */
function SafetyFields({ draft, onChange }: Pick<SecurityFieldsProps, 'draft' | 'onChange'>) {
  return (
    <div className="form-columns">
      <SelectField<Environment>
        label="Environment"
        value={draft.environment}
        options={(['development', 'staging', 'production'] as const).map((value) => ({
          value,
          label: ENVIRONMENT_LABELS[value],
        }))}
        onChange={(environment) =>
          onChange({
            environment,
            ...(environment === 'production' && draft.guard === 'open' ? { guard: 'typed' } : {}),
          })
        }
      />
      <SelectField<GuardMode>
        label="Changes"
        value={draft.guard}
        help={GUARD_EXPLANATIONS[draft.guard]}
        options={(['open', 'ask', 'typed', 'readOnly'] as const).map((value) => ({
          value,
          label: GUARD_LABELS[value],
        }))}
        onChange={(guard) => onChange({ guard })}
      />
    </div>
  )
}

/**
 * Removes the saved connection from Loupe; the cluster is not affected. The user must click a second time to confirm.
 */
function RemoveButton({
  profile,
  onRemoved,
}: {
  readonly profile: ConnectionProfile
  readonly onRemoved: () => void
}) {
  const [isConfirming, setIsConfirming] = useState(false)
  const remove = useRemoveConnection()
  const openPage = useOpenPage()
  return (
    <>
      <Button
        variant="quiet"
        isBusy={remove.isPending}
        onClick={() => {
          if (!isConfirming) return setIsConfirming(true)
          remove.mutate(profile.id, {
            onSuccess: () => {
              onRemoved()
              openPage(routes.overview('local'))
            },
          })
        }}
      >
        {isConfirming ? `Remove ${profile.name}: click again` : 'Remove this connection'}
      </Button>
      {isConfirming && <ConnectionUses connectionId={profile.id} />}
      {remove.isError && <p role="alert">{errorMessage(remove.error)}</p>}
    </>
  )
}
