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
   * True for the detail page of a resource, such as a topic or a group. A detail page opens in a preview tab. Opening
   * another detail page replaces that tab, unless the user has chosen "Keep open".
   */
  readonly isDetailPage?: boolean
}

/** An entry of the side bar. It is highlighted on every page of its feature. */
export interface NavItem {
  readonly label: string
  readonly icon: ReactNode
  /** Other words under which users look for the page in the palette. */
  readonly keywords: string
  readonly order: number
  readonly target: (connectionId: string) => Target
  /** Renders a count or a status indicator next to the label. */
  readonly Badge?: FunctionComponent
  /**
   * The part of the side bar that shows the entry. `global` is for pages that do not depend on the connection. Default:
   * the top, without a caption.
   */
  readonly section?: 'cluster' | 'processing' | 'global'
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
  /**
   * True if the action applies to one specific resource, such as a broker. In search results, such an action ranks
   * below general actions that match equally well.
   */
  readonly isForOneResource?: boolean
  /** Null when the command is available. */
  readonly disabledReason?: string | null
  /** Either the function that runs the action, or a `ResourceChoice` if the user must first select a resource. */
  readonly run: (() => void) | ResourceChoice
}

/** Asks the user to select the resource that an action applies to, such as the topic for “Produce to topic…”. */
export interface ResourceChoice {
  /** The `PaletteTarget.kind` to choose from, such as `Topic`. Only targets of the current connection are offered. */
  readonly kind: string
  /** Receives the label of the selected resource. */
  readonly onChoose: (label: string) => void
}

/** A named resource, such as a topic, that the command palette can open. */
export interface PaletteTarget {
  readonly id: string
  readonly label: string
  readonly kind: string
  readonly keywords?: string
  /** The name of the connection. Undefined for the current connection. */
  readonly connectionName?: string
  readonly target: Target
}

export interface TopicTabProps {
  readonly topic: string
  readonly partitionCount: number
}

export interface MessagesTabProps extends TopicTabProps {
  /** Set if these topics are read together. `topic` is then what the UI calls them, and `partitionCount` their highest. */
  readonly topics?: readonly string[]
  /** The end offset of each partition; 0 if it is unknown. Empty until the topic's details have loaded. */
  readonly endOffsets: readonly number[]
  /** Why the topic can have fewer records than offsets, or null. */
  readonly offsetGapReason: string | null
}

export interface OffsetResetProps {
  readonly groupId: string
}

export interface Feature {
  readonly pages: readonly FeaturePage[]
  readonly navItem?: NavItem
  /** The Messages tab on the topic page. At most one feature provides this tab. */
  readonly MessagesTab?: FunctionComponent<MessagesTabProps>
  /** The view for resetting offsets on the consumer group page. At most one feature provides this view. */
  readonly OffsetReset?: FunctionComponent<OffsetResetProps>
  /** A React hook that runs while the command palette is open. */
  readonly useCommands?: (context: CommandContext) => readonly Command[]
  /** A React hook that runs while the command palette is open. */
  readonly usePaletteTargets?: (connectionId: string) => readonly PaletteTarget[]
}
