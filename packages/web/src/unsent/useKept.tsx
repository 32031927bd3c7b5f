/** Keeps the unsent input of the fields inside an element. Forms get this from `KeptForm.tsx`. */
import { type ReactNode, useMemo, useState } from "react"
import { useMe } from "../auth/Accounts.ts"
import { useWords } from "../words/Words.ts"
import { type Keeper, makeKeeper, type Status } from "./Keeper.ts"
import { Outdated } from "./Outdated.tsx"
import { keyOf } from "./Stored.ts"

interface Kept extends Keeper {
  /** Says that input was restored, and offers to start over. */
  readonly restored: ReactNode
  /** Says what the person should know before they send. */
  readonly warning: ReactNode
}

/** Give the element `ref={attach}` and `onChange`. The name must not change while the element stays. */
export const useKept = (name: string): Kept => {
  const { write: words } = useWords()
  const account = useMe()?.id
  const [status, setStatus] = useState<Status>({ isRestored: false, isOutdated: false, hasNoRoom: false })
  const keeper = useMemo(() =>
    makeKeeper(
      account && keyOf("form", account, name),
      // Each render can change the fields, which the keeper reports again.
      (next) => setStatus((now) => JSON.stringify(now) === JSON.stringify(next) ? now : next)
    ), [account, name])
  return {
    ...keeper,
    restored: status.isRestored && (
      <p className="quiet">
        {words.draftRestored}{" "}
        <button type="button" className="button-quiet" onClick={keeper.discard}>{words.discard}</button>
      </p>
    ),
    warning: status.hasNoRoom ?
      <p className="field-error" role="alert">{words.noRoom}</p> :
      status.isOutdated && (
        <Outdated className="field-error" onDiscard={status.isRestored ? undefined : keeper.discard} />
      )
  }
}
