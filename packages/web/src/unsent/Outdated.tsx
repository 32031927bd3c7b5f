/** Warns that saving would replace what was changed elsewhere since the person began to type. */
import { type ReactNode, Suspense } from "react"
import { useTexts } from "../words/Areas.ts"
import { drafts } from "../words/en/community/drafts.ts"
import { useWords } from "../words/Words.ts"

interface OutdatedProps {
  readonly className: string
  /** Undefined if the form already offers to start over. */
  readonly onDiscard?: (() => void) | undefined
}

const Warning = ({ className, onDiscard }: OutdatedProps): ReactNode => {
  const { discard } = useWords().write
  return (
    <p className={className} role="alert">
      {useTexts("drafts", drafts).changedElsewhere}{" "}
      {onDiscard && <button type="button" className="button-quiet" onClick={onDiscard}>{discard}</button>}
    </p>
  )
}

/** The form stays while the translation loads. */
export const Outdated = (props: OutdatedProps): ReactNode => (
  <Suspense>
    <Warning {...props} />
  </Suspense>
)
