/** All accounts, for the staff. */
import { type ReactNode, useState } from "react"
import { Table } from "../admin/Table.tsx"
import { Name } from "../community/CustomEmoji.tsx"
import { Avatar } from "../parts/Avatar.tsx"
import { Empty } from "../parts/States.tsx"
import { useSignUpTexts } from "../signUp/Texts.ts"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { Filters } from "./batches/Filters.tsx"
import { FoundAccounts } from "./batches/FoundAccounts.tsx"
import type { FoundAccount } from "./batches/Queries.ts"
import { roleLabel } from "./Staff.ts"
import { moderationOf } from "./Texts.ts"

const Person = ({ checkbox, found }: { readonly checkbox: ReactNode; readonly found: FoundAccount }): ReactNode => {
  const { code, words } = useLocale()
  const texts = moderationOf(words)
  const { applications } = useSignUpTexts()
  const { batches } = useTexts("admin", admin)
  const role = roleLabel(found, words)
  const href = `/admin/people/${found.id}`
  return (
    <tr data-href={href}>
      <td>
        <div className="batch-row">
          {checkbox}
          <div>
            <a className="table-person" href={href}>
              <Avatar account={found.account} size={36} />
              <bdi className="name">
                <Name account={found.account} />
              </bdi>
              <span className="handle">@{found.username}</span>
            </a>
            {found.post !== null && <p className="found-post" dir="auto">{found.post.text}</p>}
          </div>
        </div>
      </td>
      <td className="quiet">
        <span className="found-origin">
          {[found.email, found.ip].map((text) => text && <bdi key={text}>{text}</bdi>)}
        </span>
      </td>
      <td className="quiet table-short">{Times.date(Date.parse(found.createdAt), code)}</td>
      <td>
        {found.openReports > 0 && <span className="tag tag-accent">{texts.openReports(found.openReports)}</span>}
        {!found.confirmed && <span className="tag tag-accent">{applications.unconfirmed}</span>}
        {!found.approved && <span className="tag">{batches.pending}</span>}
        {found.approved && !found.established && <span className="tag">{batches.newcomer}</span>}
        {found.admitted && !found.established && <span className="tag">{batches.admittedTag}</span>}
        {found.ownsGroup && <span className="tag">{batches.groupOwner}</span>}
        {found.suspended && <span className="tag">{texts.suspended}</span>}
        {role !== undefined && <span className="tag">{role}</span>}
      </td>
    </tr>
  )
}

export default function PeopleSection({ query }: { readonly query: URLSearchParams }): ReactNode {
  const { batches, columns } = useTexts("admin", admin)
  const texts = moderationOf(useWords())
  const { help } = useSignUpTexts()
  const [status, setStatus] = useState<string | undefined>(query.get("status") === "active" ? "active" : undefined)
  const batchId = query.get("batch_id")
  const statusChoice = (value: string, label: string): ReactNode => (
    <label className="choice">
      <input
        type="checkbox"
        checked={status === value}
        onChange={({ target }) => setStatus(target.checked ? value : undefined)}
      />
      <span>{label}</span>
    </label>
  )
  const tools = (
    <>
      {statusChoice("active", batches.filters.active)}
      {statusChoice("suspended", texts.onlySuspended)}
      {statusChoice("unconfirmed", help.onlyUnconfirmed)}
      {batchId && <span className="tag tag-accent">{batches.filters.batch}</span>}
    </>
  )
  return (
    <Filters hasPosts joinedAfter={query.get("joined_after")} tools={tools}>
      {(filter) => (
        <FoundAccounts
          filter={{ ...filter, ...status && { status }, ...batchId && { batchId } }}
          empty={<Empty title={texts.noPeople} />}
        >
          {(people, checkboxOf) => (
            <Table columns={[texts.about, texts.email, texts.joined, columns.status]}>
              {people.map((found) => <Person key={found.id} found={found} checkbox={checkboxOf(found)} />)}
            </Table>
          )}
        </FoundAccounts>
      )}
    </Filters>
  )
}
