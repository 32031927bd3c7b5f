/** The replies that branch off an opened post or its author's own thread. */
import { type MouseEvent, type ReactNode, useState } from "react"
import { useMe } from "../auth/Accounts.ts"
import { isServer } from "../Platform.ts"
import { type Column, postsOf } from "../posts/Thread.ts"
import { useWords } from "../words/Words.ts"
import { Branch, More, type ThreadState } from "./Branch.tsx"
import { wholeMax } from "./Folding.ts"

interface Props {
  readonly columns: ReadonlyArray<Column>
  readonly thread: ThreadState
}

const idOf = (column: Column): string => column.posts[0]!.id

/**
 * The answers to one reply that is missing, as when it is deleted or the reader has blocked its author. They were one
 * side discussion, and are folded together. Without scripts, there is no page that the fold could link to.
 */
const Orphans = ({ columns, thread }: Props): ReactNode => {
  const words = useWords()
  const me = useMe()
  const [isFolded, setFolded] = useState(thread.folds && !isServer)
  // Later pages bring more of them, which must not move what the reader sees.
  const [kept, setKept] = useState(() => {
    const answer = columns.filter(({ posts }) => posts[0]!.account.id === thread.root.account.id).slice(0, 1)
    return new Set((columns.length <= wholeMax ? columns : [columns[0]!, ...answer]).map(idOf))
  })
  const staysInView = (column: Column): boolean =>
    kept.has(idOf(column)) || (isFolded && postsOf(column).some(({ account }) => account.id === me?.id))
  const { folded = [], shown = [] } = Object.groupBy(columns, (column) => staysInView(column) ? "shown" : "folded")
  const unfold = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    // The button disappears, and would take the focus with it.
    currentTarget.parentElement!.previousElementSibling?.querySelector("article")?.focus({ preventScroll: true })
    setKept(new Set(shown.map(idOf)))
    setFolded(false)
  }
  const label = thread.isComplete ? words.moreReplies : words.moreRepliesAtLeast
  return (
    <>
      {(isFolded ? shown : [...shown, ...folded]).map((one) => <Branch key={idOf(one)} column={one} thread={thread} />)}
      {isFolded && folded.length > 0 && (
        <li>
          <More onClick={unfold}>{label(folded.flatMap(postsOf).length)}</More>
        </li>
      )}
    </>
  )
}

export const Branches = ({ columns, thread }: Props): ReactNode => {
  const present = new Set([thread.root, ...thread.own].map(({ id }) => id))
  const groups = Map.groupBy(columns, (column) => {
    const parent = column.posts[0]!.inReplyToId!
    return present.has(parent) ? column : parent
  })
  return columns.length > 0 && (
    <ol className="branches">
      {Array.from(groups, ([key, group]) =>
        typeof key === "string"
          ? <Orphans key={`below ${key}`} columns={group} thread={thread} />
          : <Branch key={idOf(key)} column={key} thread={thread} />)}
    </ol>
  )
}
