/** Reads a project's Compose files, plans the cluster that replaces their services, and runs their init steps. */

export { formatReport } from './finish-deployment.ts'
export { resolvePath } from './local-files.ts'
export { findReasonToSkip, limitReplicas } from './plan-configs.ts'
export type { Deployment, DeploymentSource } from './read-deployment.ts'
export { parseEnvFile } from './variables.ts'
