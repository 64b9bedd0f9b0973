import { ConnectionInput, type ConnectionProfile, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { type KubernetesSettings } from '#contract/types/kubernetes'
import type { PastedSettings } from '#logic/client-config/read-settings'
import { markForAcceptance } from '#logic/connections/local-actions'
import { toAzureLogin } from '#logic/connections/token-presets'

/** The values of the connection dialog. */
export type ConnectionDraft = Omit<ConnectionInput, 'id'>

export type DraftProblems = Readonly<
  Partial<Record<keyof ConnectionDraft | keyof ConnectionDraft['security'], string>>
>

export const MAX_NAME_LENGTH = 80

export const NEW_KUBERNETES_SETTINGS: KubernetesSettings = {
  kubeconfig: '',
  context: '',
  namespace: '',
  cluster: '',
  listener: '',
  user: '',
  isDirect: false,
}

/** Applies a change. The command for Azure follows the bootstrap servers until the user edits it. */
export function changeDraft(draft: ConnectionDraft, change: Partial<ConnectionDraft>): ConnectionDraft {
  const next = { ...draft, ...change }
  const isAzurePreset = ['', draft.bootstrapServers].some(
    (servers) => toAzureLogin(servers).tokenCommand === next.security.tokenCommand,
  )
  return isAzurePreset
    ? {
        ...next,
        security: { ...next.security, tokenCommand: toAzureLogin(next.bootstrapServers).tokenCommand },
      }
    : next
}

export function createDraft(profile: ConnectionProfile | null): ConnectionDraft {
  return {
    name: profile?.name ?? '',
    bootstrapServers: profile?.bootstrapServers ?? '',
    color: profile?.color ?? 1,
    environment: profile?.environment ?? 'development',
    guard: profile?.guard ?? 'ask',
    schemaRegistry: profile?.schemaRegistry ?? null,
    security: profile?.security ?? NO_CONNECTION_SECURITY,
    secrets: {},
  }
}

/** Returns the name of a connection that the user does not name: the address of its first server. */
export function suggestName({ bootstrapServers }: ConnectionDraft): string {
  const [server = ''] = bootstrapServers.split(',')
  return server.trim().slice(0, MAX_NAME_LENGTH)
}

/** Returns the write protection of a new connection until the user chooses one. Only this machine starts without any. */
export function suggestGuard({
  environment,
  bootstrapServers,
  security,
}: ConnectionDraft): ConnectionDraft['guard'] {
  if (environment === 'production') return 'typed'
  const isLocal = (server: string) => /^(localhost|127(\.\d+){3}|\[::1\]):\d+$/i.test(server.trim())
  // Through a tunnel, `localhost` is another machine.
  return !security.proxy && !security.kubernetes && bootstrapServers.split(',').every(isLocal)
    ? 'open'
    : 'ask'
}

/** Returns the validation error of each invalid field. The result is empty if all values are valid. */
export function validateDraft(draft: ConnectionDraft): DraftProblems {
  const parseResult = ConnectionInput.safeParse(draft)
  if (parseResult.success) return {}
  const fieldErrors = parseResult.error.issues.map(
    (issue) => [formFieldName(issue.path), issue.message] as const,
  )
  return Object.fromEntries(fieldErrors.toReversed())
}

/** Maps a validation path to its form field. Each nested security setting has its own field. */
function formFieldName([first, second]: readonly PropertyKey[]): string {
  return first === 'security' && second !== undefined ? String(second) : String(first)
}

/** Merges pasted settings into the draft. */
export function mergePastedSettings(draft: ConnectionDraft, pastedSettings: PastedSettings): ConnectionDraft {
  return {
    ...draft,
    bootstrapServers: pastedSettings.bootstrapServers ?? draft.bootstrapServers,
    schemaRegistry: pastedSettings.schemaRegistry ?? draft.schemaRegistry,
    guard: pastedSettings.isReadOnly ? 'readOnly' : draft.guard,
    security: markForAcceptance({ ...draft.security, ...pastedSettings.security }),
    secrets: { ...draft.secrets, ...pastedSettings.secrets },
  }
}

/** The last action of the user in the dialog. */
export type LastAction = 'nothing' | 'test' | 'save'

/** Returns the validation errors to show after the user's last action. The name is optional, so it has none. */
export function visibleProblems(draft: ConnectionDraft, lastAction: LastAction): DraftProblems {
  if (lastAction === 'nothing') return {}
  const { name: _name, ...problems } = validateDraft(draft)
  return problems
}
