/** The interface between the app and a feature: pages, an entry in the side bar, and commands. */
import type { FunctionComponent, ReactNode } from 'react'
import type { PageParams, PageRoute, Target } from './routes.ts'

export interface FeaturePage {
  readonly route: PageRoute
  readonly component: FunctionComponent
  /** Returns the title of the tab. */
  readonly title: (params: PageParams) => string
  readonly icon: ReactNode
  /**
   * True for the detail page of a resource, such as a topic or a group. It opens in a preview tab, which the next
   * detail page replaces unless the user chooses "Keep open".
   */
  readonly isObject?: boolean
}

/** An entry of the side bar. It is highlighted on every page of its feature. */
export interface NavItem {
  readonly label: string
  readonly icon: ReactNode
  readonly order: number
  readonly target: (connectionId: string) => Target
  /** A count or a state next to the label. */
  readonly Badge?: FunctionComponent
  /** True if the page does not depend on the connection. The entry is then below the divider. */
  readonly isGlobal?: boolean
}

export interface CommandContext {
  readonly connectionId: string
  readonly openPage: (target: Target) => void
}

/** An action of the command palette. */
export interface Command {
  readonly id: string
  readonly title: string
  /** Additional search terms for the action. */
  readonly keywords?: string
  readonly shortcut?: string
  /** True for an action on one object, such as a broker. It ranks below general actions that match equally well. */
  readonly isForOneObject?: boolean
  /** Null when the command is available. */
  readonly disabledReason?: string | null
  /** Runs the action, or lets the user select the object of the action. */
  readonly run: (() => void) | ObjectChoice
}

/** Asks the user to pick the target of an action, such as the topic for “Produce to topic…”. */
export interface ObjectChoice {
  /** The palette offers the current connection's targets of this kind, such as `Topic`. */
  readonly kind: string
  /** Receives the label of the selected object. */
  readonly onChoose: (label: string) => void
}

/** A named object that the command palette can open. */
export interface PaletteTarget {
  readonly id: string
  readonly label: string
  readonly kind: string
  /** The name of the connection. Undefined for the current connection. */
  readonly connectionName?: string
  readonly target: Target
}

export interface TopicTabProps {
  readonly topic: string
  readonly partitionCount: number
}

export interface MessagesTabProps extends TopicTabProps {
  /** The end offset of each partition; 0 if it is unknown. */
  readonly endOffsets: readonly number[]
}

export interface OffsetResetProps {
  readonly groupId: string
}

export interface Feature {
  readonly pages: readonly FeaturePage[]
  readonly navItem?: NavItem
  /** The Messages tab on the topic page. At most one feature provides this tab. */
  readonly MessagesTab?: FunctionComponent<MessagesTabProps>
  /** The offset reset on the group page. At most one feature provides this view. */
  readonly OffsetReset?: FunctionComponent<OffsetResetProps>
  /** A React hook that runs while the command palette is open. */
  readonly useCommands?: (context: CommandContext) => readonly Command[]
  /** A React hook that runs while the command palette is open. */
  readonly usePaletteTargets?: (connectionId: string) => readonly PaletteTarget[]
}
