import { array, int8, int16, int32, type ScalarField, string, struct } from './schema-dsl.ts'

/** Fields that most responses have, with the same meaning everywhere. */

/** Declares the field that reports how long the client is throttled because of a quota. */
export function throttleTimeMs(versions: string): ScalarField {
  return int32(versions, 'Time for which the broker throttles the client because of a quota, in ms.', {
    ignorable: true,
    default: 0,
  })
}

/** Declares an error code field. `subject` is used in the description, for example `'the partition'`. */
export function errorCode(versions: string, subject = 'this item'): ScalarField {
  return int16(versions, `Error code for ${subject}; 0 means success.`, { ignorable: true })
}

/** Declares an error message field. */
export function errorMessage(versions: string): ScalarField {
  return string(versions, 'The error message, or null.', {
    nullable: versions,
    default: null,
    ignorable: true,
  })
}

/** The response to AlterConfigs and to IncrementalAlterConfigs. */
export const alterConfigsResponse = {
  throttleTimeMs: throttleTimeMs('0+'),
  responses: array(
    struct({
      errorCode: errorCode('0+', 'the resource'),
      errorMessage: errorMessage('0+'),
      resourceType: int8('0+', 'Type of the resource.'),
      resourceName: string('0+', 'The resource name.'),
    }),
    '0+',
    'The result for each resource.',
  ),
}
