/** `loupe mcp` */
import { parseDataDirectoryOption } from '../../flags/options.ts'
import { defaultDataDirectory } from '../../platform/data-directory.ts'
import { plainCommand } from '../command.ts'
import { DATA_DIRECTORY_FLAGS } from '../flags.ts'

export const mcp = plainCommand({
  usage: 'mcp',
  summary: 'serve tools to a coding assistant on stdin and stdout (Model Context Protocol)',
  examples: ['mcp'],
  flags: DATA_DIRECTORY_FLAGS,
  run: async ({ flags, terminal }) => {
    const { serveAssistant } = await import('../mcp/server.ts')
    await serveAssistant(parseDataDirectoryOption(flags['data-dir'], defaultDataDirectory), terminal)
  },
})
