/** The gates that every call passes, in the app and in a command. */
import type { AppServices } from '#contract'
import { protectServices, withFreshPlans } from '../engines/change/index.ts'
import { maskServices } from '../engines/mask/index.ts'
import type { Connections } from '../services/connections/connections-service.ts'

export function guardServices(connections: Connections, services: AppServices): AppServices {
  return maskServices(
    (id) => connections.maskingFor(id),
    withFreshPlans(connections, protectServices(connections, services)),
  )
}
