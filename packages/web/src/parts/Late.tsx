/** Keeps the app alive if a part of it fails, for example because its code cannot be loaded. */
import { Component, type ReactNode, Suspense, useEffect } from "react"
import { useOverlay } from "../navigation/History.ts"
import { useWords } from "../words/Words.ts"
import { say } from "./Messages.tsx"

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

const NotLoaded = ({ onClose }: { readonly onClose: () => void }): ReactNode => {
  const words = useWords()
  useEffect(() => {
    say(words.notLoaded)
    onClose()
  }, [onClose, words])
  return null
}

/** A menu or dialog whose code loads when it opens. If that fails, it says so and closes. Back closes it too. */
export const Late = (
  { children, onClose }: { readonly children: ReactNode; readonly onClose: () => void }
): ReactNode => {
  useOverlay(onClose)
  return (
    <Guard failed={<NotLoaded onClose={onClose} />}>
      <Suspense fallback={null}>{children}</Suspense>
    </Guard>
  )
}
