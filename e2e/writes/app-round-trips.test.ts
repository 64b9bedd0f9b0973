import { APP_WAYS } from './round-trips/app-ways.ts'
import { COMMAND_WAYS } from './round-trips/command-ways.ts'
import { describeWays } from './round-trips/describe-ways.ts'

describeWays([...APP_WAYS, ...COMMAND_WAYS])
