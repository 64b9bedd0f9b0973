import { useQuery } from '@tanstack/react-query'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useSettings } from '../../domain/app-state/settings-context.tsx'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'
import { CopyButton } from '../../ui/copy-button.tsx'
import { Segmented } from '../../ui/fields/segmented.tsx'

/** The configuration that connects a coding assistant to this installation. */
export function AssistantConfiguration() {
  const { data, error } = useQuery(contractQuery(useClient(), 'system.mcpCommand', {}))
  if (data === undefined) return error !== null && <p className="setting-help">{errorMessage(error)}</p>
  const { command, args } = data
  const text = `{\n  "mcpServers": {\n    "loupe": {\n      "command": ${JSON.stringify(command)},\n      "args": ${JSON.stringify(args)}\n    }\n  }\n}`
  return (
    <>
      <div className="settings-code">
        <pre tabIndex={0} aria-label="MCP configuration">
          {text}
        </pre>
        <CopyButton isSmall text={text} what="MCP configuration" />
      </div>
      {'loupe' in window && <InstallCommandButton />}
    </>
  )
}

/** One row per connection, with what assistants may do there. */
export function AssistantAccessList() {
  const { profiles } = useConnections()
  const { settings, update } = useSettings()
  return profiles.map(({ id, name, kind, guard }) => {
    const { [id]: access, ...others } = settings.assistantAccess
    const changeOption = { value: 'change', label: kind === 'local' ? 'Change' : 'Stage changes' } as const
    return (
      <div key={id} className="setting">
        <span className="truncate">{name}</span>
        <Segmented<'hidden' | 'read' | 'change'>
          label={`Access of assistants to ${name}`}
          value={access === 'change' && guard === 'readOnly' ? 'read' : (access ?? 'hidden')}
          onChange={(value) =>
            void update({ assistantAccess: value === 'hidden' ? others : { ...others, [id]: value } })
          }
          options={[
            { value: 'hidden', label: 'Hidden' },
            { value: 'read', label: 'Read' },
            ...(guard === 'readOnly' ? [] : [changeOption]),
          ]}
        />
      </div>
    )
  })
}

function InstallCommandButton() {
  const { mutate, isPending, data, error } = useAction({
    run: ({ client }) => client.system.installCommand({}),
  })
  return (
    <div className="row">
      <Button isBusy={isPending} onClick={() => mutate()}>
        Install the loupe command
      </Button>
      <span className="setting-help" role="status">
        {error ? errorMessage(error) : data?.message}
      </span>
    </div>
  )
}
