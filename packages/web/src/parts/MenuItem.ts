import type { RefObject } from "react"
import type { IconName } from "./Icon.tsx"

/** One line of a menu: an action, or a link if it has an address. */
export interface MenuItem {
  readonly id: string
  readonly label: string
  readonly icon?: IconName
  /** The SVG of an icon that loads with its menu. */
  readonly drawing?: string
  /** The address of a person's picture, in place of an icon. */
  readonly picture?: string
  /** How many things wait on its page. */
  readonly count?: number
  readonly href?: string
  readonly run?: () => void
  /** The items that take the place of the menu's when it is chosen. */
  readonly inner?: ReadonlyArray<MenuItem>
  /** Whether it destroys or hides something. */
  readonly isDangerous?: boolean
  readonly isDisabled?: boolean
  /** Whether a line separates it from the item before. */
  readonly startsGroup?: boolean
}

/** What a menu needs to know about the button that opened it. */
export interface MenuFrame {
  readonly label: string
  readonly trigger: RefObject<HTMLElement | null>
  readonly onClose: () => void
}
