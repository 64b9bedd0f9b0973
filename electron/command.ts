/**
 * The entry of the commands' bundle (`vite.command.config.ts`). Its file contains the modules that are named here, which
 * the frequent commands need. The rest is loaded on demand.
 */
export { consume } from './cli/commands/consume.ts'
export { groups } from './cli/commands/groups.ts'
export { produce } from './cli/commands/produce.ts'
export { topics } from './cli/commands/topics.ts'
export { startOwnServices } from './cli/connection/own-services.ts'
export { runCommandLine } from './cli/program.ts'
export { createWritingServices } from './wiring/writing-services.ts'
