/** The open reports about the posts of a group. */
import type { ReactNode } from "react"
import { moderationOf } from "../../moderation/Texts.ts"
import { PagedList } from "../../parts/LongList.tsx"
import { Empty } from "../../parts/States.tsx"
import { Time } from "../../parts/Time.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { useWords } from "../../words/Words.ts"
import type { Group } from "../Group.ts"
import { useGroupTexts } from "../Texts.ts"
import { useChange } from "../useChange.ts"
import { ReviewedPost } from "./ReviewedPost.tsx"
import { useList } from "./useList.ts"

export const Reports = ({ group }: { readonly group: Group }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const change = useChange(group)
  return (
    <>
      <p className="group-hint">{texts.reportsHint}</p>
      <PagedList query={useList(group, "reports")} empty={<Empty title={texts.empty.reports} />}>
        {({ category, comment, createdAt, id, statuses, targetAccount }) => (
          <section key={id} className="group-report">
            <h2>{targetAccount === null ? texts.tabs.reports : texts.reportAbout(nameOf(targetAccount))}</h2>
            <p className="quiet">
              {moderationOf(words).categories[category]} · <Time at={createdAt} />
            </p>
            {comment !== "" && <p className="profile-note" dir="auto">{comment}</p>}
            {statuses.length === 0 && <p className="quiet">{texts.postsGone}</p>}
            {statuses.map((post) => <ReviewedPost key={post.id} post={post} />)}
            <button type="button" className="button" onClick={() => void change("POST", `/reports/${id}/resolve`)}>
              {texts.resolve}
            </button>
          </section>
        )}
      </PagedList>
    </>
  )
}
