/** Keeps the app alive if a part of it fails, for example because its code cannot be loaded. */
import { Component, type ReactNode, Suspense, useLayoutEffect, useRef } from "react"
import { useOverlay } from "../navigation/History.ts"
import { useOnline } from "../offline/OfflineNote.tsx"
import { useWords } from "../words/Words.ts"

interface GuardProps {
  readonly children: ReactNode
  /** Shown in place of a part that failed. */
  readonly failed: ReactNode
}

export class Guard extends Component<GuardProps, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false }

  static getDerivedStateFromError = () => ({ hasFailed: true })

  override render(): ReactNode {
    return this.state.hasFailed ? this.props.failed : this.props.children
  }
}

/** After an upgrade, the server no longer has this tab's code. And browsers do not ask twice for a script that failed. */
export const Broken = ({ children }: { readonly children?: ReactNode }): ReactNode => {
  const words = useWords()
  return (
    <div className="state" role="alert">
      <p>{words.notLoaded} {useOnline() && words.mayBeUpdated}</p>
      <button type="button" className="button" onClick={() => location.reload()}>{words.reload}</button>
      {children}
    </div>
  )
}

/** For a part that nobody has asked for. Without a network, one line for the whole app is enough. */
export const BrokenIfOnline = (): ReactNode => useOnline() && <Broken />

/** In place of a menu or dialog. It is modal, since nothing else can be used above the dialog for writing. */
export const BrokenDialog = ({ onClose }: { readonly onClose: () => void }): ReactNode => {
  const words = useWords()
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(() => {
    const current = dialog.current!
    current.showModal()
    return () => current.close()
  }, [])
  return (
    <dialog ref={dialog} className="broken-dialog" aria-label={words.notLoaded} onCancel={onClose}>
      <Broken>
        <button type="button" className="button-quiet" onClick={onClose}>{words.close}</button>
      </Broken>
    </dialog>
  )
}

/** A menu or dialog whose code loads when it opens. If that fails, it offers to reload. Back closes it. */
export const Late = (
  { children, onClose }: { readonly children: ReactNode; readonly onClose: () => void }
): ReactNode => {
  useOverlay(onClose)
  return (
    <Guard failed={<BrokenDialog onClose={onClose} />}>
      <Suspense fallback={null}>{children}</Suspense>
    </Guard>
  )
}
