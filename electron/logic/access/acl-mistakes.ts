/** Finds ACLs that Kafka stores without an error, but that do not match what their author meant. */
import { isHostRange } from '#broker/model'
import { ACL_WILDCARD, type Acl, CLUSTER_RESOURCE_NAME } from '#contract/kafka/acls'
import { TopicName } from '#contract/values'

/** Returns one sentence or two for each mistake. */
export function listAclMistakes(acl: Acl): string[] {
  return [checkPrincipal(acl), checkResource(acl), checkHost(acl)].filter((mistake) => mistake !== null)
}

function checkPrincipal({ principal }: Acl): string | null {
  const usualForm = principal.trim().replace(/^user\s*:\s*/i, 'User:')
  if (usualForm !== principal)
    return `“${principal}” does not match ${usualForm}, because Kafka compares case and spaces. Write ${usualForm}.`
  return /^[^:]*:.+\*$/.test(principal)
    ? `“${principal}” is not a pattern: Kafka has no prefixes for principals. List each principal.`
    : null
}

function checkResource({ resourceType, pattern, resourceName: name }: Acl): string | null {
  if (name === ACL_WILDCARD)
    return pattern === 'PREFIXED' ? 'The prefix “*” is not a wildcard. Use the pattern LITERAL.' : null
  if (name.endsWith('*'))
    return `The * in “${name}” is not a wildcard. For a prefix, write “${name.slice(0, -1)}” with the pattern PREFIXED.`
  if (resourceType === 'TOPIC' && !TopicName.safeParse(name).success)
    return `“${name}” matches no topic: a topic name contains only letters, digits, dots, underscores and dashes.`
  if (resourceType === 'CLUSTER' && name !== CLUSTER_RESOURCE_NAME)
    return `“${name}” matches no cluster. Write ${CLUSTER_RESOURCE_NAME}.`
  return name === name.trim() ? null : `The spaces around “${name}” are part of the name.`
}

function checkHost({ host }: Acl): string | null {
  return host === ACL_WILDCARD ||
    isHostRange(host) ||
    /^(\d{1,3}(\.\d{1,3}){3}|([\da-f]*:){2}[\w:.%]*)$/i.test(host)
    ? null
    : `The host “${host}” is not an IP address. Kafka compares it with the address of the client.`
}
