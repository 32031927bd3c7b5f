/** A button that opens a menu. The menu's code loads when it is first opened. */
import { lazy, type ReactNode, type RefObject, useRef, useState } from "react"
import type { IconName } from "./Icon.tsx"
import { Late } from "./Late.tsx"

/** One line of a menu: an action, or a link if it has an address. */
export interface MenuItem {
  readonly id: string
  readonly label: string
  readonly icon?: IconName
  /** The address of a person's picture, in place of an icon. */
  readonly picture?: string
  readonly href?: string
  readonly run?: () => void
  /** Whether it destroys or hides something. */
  readonly isDangerous?: boolean
  /** Whether a line separates it from the item before. */
  readonly startsGroup?: boolean
}

/** What a menu needs to know about the button that opened it. */
export interface MenuFrame {
  readonly label: string
  readonly trigger: RefObject<HTMLElement | null>
  readonly onClose: () => void
}

interface MenuButtonProps {
  readonly label: string
  readonly children: ReactNode
  readonly className?: string
  /** Renders the menu. It is only called while the menu is open. */
  readonly renderMenu: (frame: MenuFrame) => ReactNode
}

export const Menu = lazy(() => import("./Menu.tsx"))

export const MenuButton = ({ children, className = "button-icon", label, renderMenu }: MenuButtonProps): ReactNode => {
  const trigger = useRef<HTMLButtonElement>(null)
  const [isOpen, setOpen] = useState(false)
  const close = (): void => setOpen(false)
  return (
    <>
      <button
        type="button"
        ref={trigger}
        className={className}
        aria-label={label}
        title={label}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(true)}
      >
        {children}
      </button>
      {isOpen && <Late onClose={close}>{renderMenu({ label, trigger, onClose: close })}</Late>}
    </>
  )
}
