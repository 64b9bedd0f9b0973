/** The gates that every call passes, in the app and in a command. */
import type { AppServices } from '#contract'
import { withFreshPlans } from '../engines/change/fresh-plans.ts'
import { protectServices } from '../engines/change/write-protection.ts'
import { maskServices } from '../engines/mask/masking-gate.ts'
import type { Connections } from '../services/connections/connections-service.ts'

export function guardServices(connections: Connections, services: AppServices): AppServices {
  return maskServices(
    (id) => connections.maskingFor(id),
    withFreshPlans(connections, protectServices(connections, services)),
  )
}
