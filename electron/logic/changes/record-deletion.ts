/** Returns why Kafka would refuse to delete records under this `cleanup.policy`, or null, also if the policy is unknown. */
export function findRecordDeletionProblem(cleanupPolicy: string | null): string | null {
  return cleanupPolicy?.includes('compact') && !cleanupPolicy.includes('delete')
    ? 'Records can be deleted only if cleanup.policy includes “delete”.'
    : null
}
