/** A menu that is open. It loads late, see `MenuButton.tsx`. */
import "./ReactAria.ts"
import "../styles/overlays.css"
import { type ReactNode, useState } from "react"
import { Dialog } from "react-aria-components/Dialog"
import { Menu as AriaMenu, MenuItem as AriaMenuItem } from "react-aria-components/Menu"
import { Modal, ModalOverlay } from "react-aria-components/Modal"
import { Popover } from "react-aria-components/Popover"
import { navigate } from "../navigation/History.ts"
import { useLocale } from "../words/Words.ts"
import { Avatar } from "./Avatar.tsx"
import { Drawing, Icon } from "./Icon.tsx"
import type { MenuFrame, MenuItem } from "./MenuItem.ts"

interface MenuProps extends MenuFrame {
  readonly items: ReadonlyArray<MenuItem>
  /** Shown above the items. */
  readonly children?: ReactNode
  /** Whether items arrive late. A sheet then has a fixed height, since growing would move its items under the finger. */
  readonly mayGrow?: boolean
}

/** On a phone, a menu is a sheet at the bottom of the screen. An open menu keeps its form. */
export const useIsSheet = (): boolean => useState(() => !matchMedia("(min-width: 700px)").matches)[0]

const classOf = ({ isDangerous = false, startsGroup = false }: MenuItem): string =>
  `menu-line${isDangerous ? " menu-line-danger" : ""}${startsGroup ? " menu-line-first" : ""}`

export default function Menu({ children, items: outer, label, mayGrow, onClose, trigger }: MenuProps): ReactNode {
  const { code, words } = useLocale()
  const isSheet = useIsSheet()
  const [opened, setOpened] = useState<string>()
  const items = outer.find(({ id }) => id === opened)?.inner ?? outer
  const choose = (key: string | number): void => {
    const item = items.find(({ id }) => id === key)
    if (item?.inner !== undefined) return setOpened(item.id)
    onClose()
    item?.run?.()
    if (item?.href !== undefined) navigate(item.href)
  }
  const content = (
    <>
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
            {item.drawing !== undefined && <Drawing svg={item.drawing} />}
            {item.picture !== undefined && <Avatar account={{ avatar: item.picture }} size={20} />}
            <span>{item.label}</span>
            {item.count ? <span className="menu-count">{item.count.toLocaleString(code)}</span> : null}
            {item.inner !== undefined && <Icon name="caretRight" />}
          </AriaMenuItem>
        ))}
      </AriaMenu>
    </>
  )
  if (isSheet) {
    return (
      <ModalOverlay isOpen isDismissable onOpenChange={(isOpen) => !isOpen && onClose()} className="dialog-shade">
        <Modal className={mayGrow === true ? "dialog sheet sheet-tall" : "dialog sheet"}>
          <Dialog aria-label={label} className="dialog-content">
            {content}
            <button type="button" className="sheet-cancel" onClick={onClose}>{words.cancel}</button>
          </Dialog>
        </Modal>
      </ModalOverlay>
    )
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
      {content}
    </Popover>
  )
}
