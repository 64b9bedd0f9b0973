/** Reads and writes the configuration of a cluster as files, and compares files and clusters with each other. */

export type { LocalCopyParts } from './compare/local-copy.ts'
export { listConfigFiles, openPath, readDiskFiles, saveDiskFile } from './disk-files.ts'
export { formatPermissions } from './format-permissions.ts'
export { ConfigFiles, readPastedResources } from './read-files.ts'
export type { LiveCluster } from './read-live-state.ts'
export { readServerSettings, type ServerSettings } from './server-resources.ts'
