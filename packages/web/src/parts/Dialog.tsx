/** A dialog above the page. It loads late, see `Dialogs.tsx`. */
import "./ReactAria.ts"
import "../styles/forms.css"
import "../styles/overlays.css"
import { type ReactNode, useLayoutEffect } from "react"
import { Dialog as AriaDialog, Heading } from "react-aria-components/Dialog"
import { Modal, ModalOverlay } from "react-aria-components/Modal"
import { isComposing } from "../fields/Composition.ts"
import { watchKeyboard } from "../fields/Keyboard.ts"
import { useWords } from "../words/Words.ts"
import { Icon } from "./Icon.tsx"

interface DialogProps {
  readonly title: string
  readonly children: ReactNode
  readonly onClose: () => void
}

/** A secret, such as recovery codes, is shown only once. A stray click beside the dialog must not lose it. */
const hasNoSecret = (): boolean => document.querySelector(".dialog .secret") === null

export default function Dialog({ children, onClose, title }: DialogProps): ReactNode {
  const words = useWords()
  useLayoutEffect(watchKeyboard, [])
  return (
    <ModalOverlay
      isOpen
      isDismissable
      shouldCloseOnInteractOutside={hasNoSecret}
      onOpenChange={(isOpen) => !isOpen && onClose()}
      className="dialog-shade"
    >
      <Modal className="dialog">
        <AriaDialog className="dialog-content">
          <header className="dialog-header">
            <Heading slot="title" level={2} dir="auto">{title}</Heading>
            <button type="button" className="button-icon" aria-label={words.close} onClick={onClose}>
              <Icon name="x" />
            </button>
          </header>
          {/* The Escape that cancels a Japanese word must not close the dialog. */}
          <div onKeyDownCapture={(event) => isComposing(event.nativeEvent) && event.stopPropagation()}>{children}</div>
        </AriaDialog>
      </Modal>
    </ModalOverlay>
  )
}
