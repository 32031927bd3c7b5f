/** For a group's moderators: how many members have not acknowledged an important post, and who. */
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../../accounts/PersonRow.tsx"
import { useAdmin } from "../../api/Admin.ts"
import { loadNextPage } from "../../api/NextPage.ts"
import { itemsOf } from "../../api/Pages.ts"
import { openDialog } from "../../parts/Dialogs.tsx"
import { Empty, Failed, PartialNote } from "../../parts/States.tsx"
import { useGroupTexts } from "../Texts.ts"
import { waitingQuery } from "./Queries.ts"

interface WaitingProps {
  readonly group: string
  readonly post: string
}

/** A dialog scrolls by itself, so it cannot use the page's long list. */
const List = ({ group, post }: WaitingProps): ReactNode => {
  const texts = useGroupTexts().important
  const query = useInfiniteQuery(waitingQuery(useAdmin(), group, post))
  const { data, hasNextPage, isError, isFetching, refetch } = query
  const people = data === undefined ? [] : itemsOf(data)
  return (
    <>
      <PartialNote of={data?.pages ?? []} />
      {people.map((one) => <PersonRow key={one.id} account={one}>{false}</PersonRow>)}
      {isError && <Failed onRetry={() => void refetch()} />}
      {!isError && data?.pages[0]?.waitingCount === 0 && <Empty title={texts.everyone} />}
      {hasNextPage && (
        <p className="dialog-body">
          <button type="button" className="button" disabled={isFetching} onClick={() => void loadNextPage(query)}>
            {texts.more}
          </button>
        </p>
      )}
    </>
  )
}

export default function WaitingMembers(props: WaitingProps): ReactNode {
  const texts = useGroupTexts().important
  const first = useInfiniteQuery(waitingQuery(useAdmin(), props.group, props.post)).data?.pages[0]
  // Without an answer from every datacenter, the numbers would mislead.
  const label = first === undefined || first.isPartial
    ? texts.waiting
    : first.waitingCount === 0
    ? texts.everyone
    : texts.waitingCount(first.waitingCount, first.askedCount)
  const open = (): void => openDialog(texts.waiting, () => <List {...props} />)
  return <button type="button" className="button-quiet" aria-haspopup="dialog" onClick={open}>{label}</button>
}
