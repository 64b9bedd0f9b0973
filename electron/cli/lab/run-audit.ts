/** Runs an audit to its end, for the command, assistants and the test kits. */
import type { AuditOptions, AuditReport } from '#broker/model'
import type { SqlProgress } from '#contract/kafka/sql'
import { createAuditor } from '#logic/audit/create-auditor'
import type { ClusterContext } from '../read-cluster.ts'

export function runAudit(
  { client, connectionId, options }: ClusterContext,
  { onProgress, ...audit }: AuditOptions & { readonly onProgress?: (progress: SqlProgress) => void },
): Promise<AuditReport> {
  return createAuditor(client.audit, connectionId, onProgress).audit(audit, options.signal)
}
