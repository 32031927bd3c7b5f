/** A post of a group for somebody who judges it. They may not be a member, so it has no buttons but "delete". */
import type { ReactNode } from "react"
import type { Post } from "../../api/Api.ts"
import { Avatar } from "../../parts/Avatar.tsx"
import { Byline, Content } from "../../posts/PostView.tsx"
import { useGroupTexts } from "../Texts.ts"
import { useRemovePost } from "./PostItems.ts"

export const ReviewedPost = ({ post }: { readonly post: Post }): ReactNode => {
  const texts = useGroupTexts()
  const remove = useRemovePost(post)
  return (
    <article className="post group-reviewed">
      <Avatar account={post.account} />
      <div className="post-body">
        <Byline post={post} />
        <Content post={post} isMain={false} />
        <button type="button" className="button-quiet button-danger" onClick={remove}>{texts.removePost}</button>
      </div>
    </article>
  )
}
