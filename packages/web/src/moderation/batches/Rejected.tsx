/** The applicants whom a batch has rejected. Their accounts are gone, so the list of people cannot show them. */
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { Paged } from "../../admin/Table.tsx"
import { useAdmin } from "../../api/Admin.ts"
import { Empty } from "../../parts/States.tsx"
import { Entry } from "../../signUp/Parts.tsx"
import { useWords } from "../../words/Words.ts"
import { moderationOf } from "../Texts.ts"
import { rejectedQuery } from "./Queries.ts"

export const Rejected = ({ batch }: { readonly batch: string }): ReactNode => {
  const texts = moderationOf(useWords())
  const query = useInfiniteQuery({ ...rejectedQuery(useAdmin(), batch), staleTime: 0 })
  return (
    <Paged query={query} empty={<Empty title={texts.noPeople} />}>
      {(people) =>
        people.map(({ email, id, reason, username }) => (
          <Entry key={id} title={`@${username}`} text={reason} facts={[email]} />
        ))}
    </Paged>
  )
}
