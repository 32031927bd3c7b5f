/** All groups for the server's staff, and who may create one. With `read`, the posts of one group. */
import { creators } from "@rookery/domain/groups/Groups"
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { listQuery, useAdmin } from "../../api/Admin.ts"
import { isId } from "../../api/Ids.ts"
import { isOwner } from "../../auth/Roles.ts"
import { moderationOf } from "../../moderation/Texts.ts"
import { navigate } from "../../navigation/History.ts"
import { ask } from "../../parts/Ask.tsx"
import { PagedList } from "../../parts/LongList.tsx"
import { Empty } from "../../parts/States.tsx"
import { useOptions } from "../../settings/useOptions.ts"
import { useOwnAccount } from "../../settings/useOwnAccount.ts"
import { useWords } from "../../words/Words.ts"
import { Directory } from "../Directory.tsx"
import { type Group, groupOf, isInPrivateGroup, pathOfGroup } from "../Group.ts"
import { GroupRow } from "../GroupRow.tsx"
import { useGroupTexts } from "../Texts.ts"
import { ReviewedPost } from "./ReviewedPost.tsx"

const WhoCreates = (): ReactNode => {
  const texts = useGroupTexts()
  const { query: { data }, save } = useOptions()
  return data !== undefined && (
    <section className="setting">
      <label className="setting-line">
        <span>{texts.whoCreates}</span>
        <select
          className="input"
          value={data.groupsBy}
          onChange={(event) => void save({ groups_by: event.target.value as (typeof creators)[number] })}
        >
          {creators.map((one) => <option key={one} value={one}>{texts.creators[one]}</option>)}
        </select>
      </label>
    </section>
  )
}

const Buttons = ({ group }: { readonly group: Group }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const open = (): void => navigate(`/admin/groups?read=${group.id}`)
  const read = (): void =>
    group.visibility === "public"
      ? open()
      : ask({ text: texts.readingIsLogged, yes: texts.read, no: words.cancel }, open)
  return (
    <span className="group-buttons">
      <button type="button" className="button" onClick={read}>{texts.read}</button>
      {group.suspended === true
        ? <a className="button button-danger" href={`/admin/people/${group.id}`}>{moderationOf(words).suspended}</a>
        : <a className="button" href={`${pathOfGroup(group)}/manage`}>{texts.manage}</a>}
    </span>
  )
}

const Review = ({ id }: { readonly id: string }): ReactNode => {
  const texts = useGroupTexts()
  const query = useInfiniteQuery({
    ...listQuery(useAdmin(), `groups/${id}/timeline`, {}),
    staleTime: 0,
    gcTime: 0
  })
  const first = query.data?.pages[0]?.items[0]
  return (
    <>
      {first && <h2 className="section-title">@{groupOf(first)?.acct}</h2>}
      {first && isInPrivateGroup(first) && <p className="group-hint group-logged">{texts.readingIsLogged}</p>}
      <PagedList query={query} empty={<Empty title={texts.noPosts} />}>
        {(post) => <ReviewedPost key={post.id} post={post} />}
      </PagedList>
    </>
  )
}

export default function GroupsSection({ query }: { readonly query: URLSearchParams }): ReactNode {
  const texts = useGroupTexts()
  const own = useOwnAccount().data
  const read = query.get("read") ?? ""
  return isId(read) ? <Review id={read} /> : (
    <>
      {isOwner(own) && <WhoCreates />}
      <Directory isForStaff firstStep={<a className="button" href="/groups/new">{texts.create}</a>}>
        {(group) => (
          <GroupRow key={group.id} group={group}>
            <Buttons group={group} />
          </GroupRow>
        )}
      </Directory>
    </>
  )
}
