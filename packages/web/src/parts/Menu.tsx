/** A menu that is open. It loads late, see `MenuButton.tsx`. */
import "./ReactAria.ts"
import "../styles/overlays.css"
import { type ReactNode, useState } from "react"
import { Menu as AriaMenu, MenuItem as AriaMenuItem } from "react-aria-components/Menu"
import { Popover } from "react-aria-components/Popover"
import { navigate } from "../navigation/History.ts"
import { Avatar } from "./Avatar.tsx"
import { Icon } from "./Icon.tsx"
import type { MenuFrame, MenuItem } from "./MenuItem.ts"

interface MenuProps extends MenuFrame {
  readonly items: ReadonlyArray<MenuItem>
  /** Shown above the items. */
  readonly children?: ReactNode
}

const classOf = ({ isDangerous = false, startsGroup = false }: MenuItem): string =>
  `menu-line${isDangerous ? " menu-line-danger" : ""}${startsGroup ? " menu-line-first" : ""}`

export default function Menu({ children, items: outer, label, onClose, trigger }: MenuProps): ReactNode {
  const [opened, setOpened] = useState<string>()
  const items = outer.find(({ id }) => id === opened)?.inner ?? outer
  const choose = (key: string | number): void => {
    const item = items.find(({ id }) => id === key)
    if (item?.inner !== undefined) return setOpened(item.id)
    onClose()
    item?.run?.()
    if (item?.href !== undefined) navigate(item.href)
  }
  return (
    <Popover
      aria-label={label}
      triggerRef={trigger}
      isOpen
      onOpenChange={(isOpen) => !isOpen && onClose()}
      className="popover"
      placement="bottom end"
      offset={4}
    >
      {children}
      <AriaMenu key={opened} aria-label={label} autoFocus="first" className="menu-lines" onAction={choose}>
        {items.map((item) => (
          <AriaMenuItem
            key={item.id}
            id={item.id}
            textValue={item.label}
            isDisabled={item.isDisabled === true}
            className={classOf(item)}
          >
            {item.icon !== undefined && <Icon name={item.icon} />}
            {item.picture !== undefined && <Avatar account={{ avatar: item.picture }} size={20} />}
            <span>{item.label}</span>
            {item.inner !== undefined && <Icon name="caretRight" />}
          </AriaMenuItem>
        ))}
      </AriaMenu>
    </Popover>
  )
}
