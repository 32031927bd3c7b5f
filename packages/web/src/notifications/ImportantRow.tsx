/** The notification of an important post, which can be acknowledged right there. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { groupOf, isMember } from "../groups/Group.ts"
import { GotIt } from "../groups/important/GotIt.tsx"
import { useImportant } from "../groups/important/Queries.ts"
import { myGroupsQuery } from "../groups/Queries.ts"
import { useGroupTexts } from "../groups/Texts.ts"
import { Icon } from "../parts/Icon.tsx"
import { PostView } from "../posts/PostView.tsx"

export const ImportantRow = ({ post }: { readonly post: Post }): ReactNode => {
  const texts = useGroupTexts().important
  const group = groupOf(post)?.id ?? ""
  const { data: mine = [] } = useQuery(myGroupsQuery(useApi()))
  const important = useImportant(group, mine.some((one) => one.id === group && isMember(one)))
  return (
    <div className="important-notification">
      <p className="post-reason">
        <Icon name="megaphone" />
        <span>{texts.title}</span>
      </p>
      <PostView post={post} />
      {important.some((one) => one.post.id === post.id && !one.isAcknowledged) && (
        <div className="important-actions">
          <GotIt group={group} post={post.id} />
        </div>
      )}
    </div>
  )
}
