/** A dialog above the page. It loads late, see `Dialogs.tsx`. */
import "./ReactAria.ts"
import "../styles/forms.css"
import "../styles/overlays.css"
import type { ReactNode } from "react"
import { Dialog as AriaDialog, Heading } from "react-aria-components/Dialog"
import { Modal, ModalOverlay } from "react-aria-components/Modal"
import { useWords } from "../words/Words.ts"
import { Icon } from "./Icon.tsx"

interface DialogProps {
  readonly title: string
  readonly children: ReactNode
  readonly onClose: () => void
}

export default function Dialog({ children, onClose, title }: DialogProps): ReactNode {
  const words = useWords()
  return (
    <ModalOverlay isOpen isDismissable onOpenChange={(isOpen) => !isOpen && onClose()} className="dialog-shade">
      <Modal className="dialog">
        <AriaDialog className="dialog-content">
          <header className="dialog-header">
            <Heading slot="title" level={2} dir="auto">{title}</Heading>
            <button type="button" className="button-icon" aria-label={words.close} onClick={onClose}>
              <Icon name="x" />
            </button>
          </header>
          {children}
        </AriaDialog>
      </Modal>
    </ModalOverlay>
  )
}
