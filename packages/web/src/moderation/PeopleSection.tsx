/** All accounts, for the staff. */
import { useInfiniteQuery } from "@tanstack/react-query"
import { type ReactNode, useDeferredValue, useState } from "react"
import { Paged, Table } from "../admin/Table.tsx"
import { type ModeratedAccount, moderatedAccountsQuery, useAdmin } from "../api/Admin.ts"
import { Name } from "../community/CustomEmoji.tsx"
import { Avatar } from "../parts/Avatar.tsx"
import { Empty } from "../parts/States.tsx"
import { useSignUpTexts } from "../signUp/Texts.ts"
import { useTexts } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { roleLabel } from "./Staff.ts"
import { moderationOf } from "./Texts.ts"

const Person = ({ found }: { readonly found: ModeratedAccount }): ReactNode => {
  const { code, words } = useLocale()
  const texts = moderationOf(words)
  const { applications } = useSignUpTexts()
  const role = roleLabel(found, words)
  const href = `/admin/people/${found.id}`
  return (
    <tr data-href={href}>
      <td>
        <a className="table-person" href={href}>
          <Avatar account={found.account} size={36} />
          <bdi className="name">
            <Name account={found.account} />
          </bdi>
          <span className="handle">@{found.username}</span>
        </a>
      </td>
      <td className="quiet">{found.email !== null && <bdi>{found.email}</bdi>}</td>
      <td className="quiet table-short">{Times.date(Date.parse(found.createdAt), code)}</td>
      <td>
        {found.openReports > 0 && <span className="tag tag-accent">{texts.openReports(found.openReports)}</span>}
        {found.confirmed === false && <span className="tag tag-accent">{applications.unconfirmed}</span>}
        {found.suspendedAt !== null && <span className="tag">{texts.suspended}</span>}
        {role !== undefined && <span className="tag">{role}</span>}
      </td>
    </tr>
  )
}

export default function PeopleSection(): ReactNode {
  const { columns } = useTexts("admin", admin)
  const texts = moderationOf(useWords())
  const [name, setName] = useState("")
  const [isSuspended, setSuspended] = useState(false)
  const [isUnconfirmed, setUnconfirmed] = useState(false)
  const { help } = useSignUpTexts()
  const username = useDeferredValue(name.trim())
  const filter = {
    ...(username === "" ? {} : { username }),
    ...(isSuspended ? { suspended: true } : {}),
    ...(isUnconfirmed ? { unconfirmed: true } : {})
  }
  const query = useInfiniteQuery(moderatedAccountsQuery(useAdmin(), filter))
  return (
    <>
      <search className="admin-tools">
        <input
          type="search"
          className="input"
          value={name}
          onChange={({ target }) => setName(target.value)}
          aria-label={texts.find}
          placeholder={texts.find}
          autoCapitalize="none"
          autoComplete="off"
        />
        <label className="choice">
          <input type="checkbox" checked={isSuspended} onChange={({ target }) => setSuspended(target.checked)} />
          <span>{texts.onlySuspended}</span>
        </label>
        <label className="choice">
          <input type="checkbox" checked={isUnconfirmed} onChange={({ target }) => setUnconfirmed(target.checked)} />
          <span>{help.onlyUnconfirmed}</span>
        </label>
      </search>
      <Paged query={query} empty={<Empty title={texts.noPeople} />}>
        {(people) => (
          <Table columns={[texts.about, texts.email, texts.joined, columns.status]}>
            {people.map((found) => <Person key={found.id} found={found} />)}
          </Table>
        )}
      </Paged>
    </>
  )
}
