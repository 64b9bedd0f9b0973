import { expect, it } from 'vitest'
import { BUILT_IN_PLUGINS } from '#broker/ecosystem/connect/catalog'
import { FORMATS } from '#broker/ecosystem/rest-proxy/v2/formats'
import { serdes } from '#broker/streams-library'
import { loadCommands } from '../../electron/cli/commands.ts'
import { TOOLS } from '../../electron/cli/mcp/server.ts'
import { APP_WAYS } from './round-trips/app-ways.ts'
import { COMMAND_WAYS } from './round-trips/command-ways.ts'
import { describeWays } from './round-trips/describe-ways.ts'
import { SERVICE_WAYS } from './round-trips/service-ways.ts'

const COMMANDS = await loadCommands()

describeWays(SERVICE_WAYS)

it('has a way for each converter, format, serde, command and tool that carries records', () => {
  const withoutRoundTrip = {
    serde: 'structured timeWindowed sessionWindowed nullable', // for state, or around another serde
    command:
      'app cluster topics groups schemas connectors access acls roles plan apply export-config compare promote local-copy balancer rest-proxy connections activity undo connect mirror mcp completion health clients faults run trace audit dead-letters users quotas brokers transactions local-clusters snapshots',
    tool: 'search_records', // it cuts long values, and is otherwise get_record
  }
  const known = new Set([
    ...[...SERVICE_WAYS, ...APP_WAYS, ...COMMAND_WAYS].flatMap(({ covers = [] }) => covers),
    ...Object.entries(withoutRoundTrip).flatMap(([kind, names]) =>
      names.split(' ').map((name) => `${kind} ${name}`),
    ),
  ])
  const existing = [
    ...BUILT_IN_PLUGINS.filter(({ type }) => type === 'converter').map(
      ({ name }) => `converter ${name.replace(/^.*\.|Converter$/g, '')}`,
    ),
    ...FORMATS.map((format) => `REST ${format}`),
    ...Object.keys(serdes).map((name) => `serde ${name}`),
    ...COMMANDS.map(({ usage }) => `command ${usage.split(' ')[0]}`),
    ...TOOLS.filter(({ name }) => /record|sql|produce|consume/.test(name)).map(({ name }) => `tool ${name}`),
  ]
  expect(existing.filter((name) => !known.has(name))).toEqual([])
})
