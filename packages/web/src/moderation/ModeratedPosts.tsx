/** Public posts as the staff reads them, whatever blocks or sanctions hide elsewhere. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { Paged } from "../admin/Table.tsx"
import { listQuery, useAdmin } from "../api/Admin.ts"
import type { Post } from "../api/Api.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { Byline, Content } from "../posts/PostView.tsx"
import { useWords } from "../words/Words.ts"
import { ActionButton } from "./Actions.tsx"
import { useOwnRole } from "./sanctions/useOwnRole.ts"
import { moderationOf } from "./Texts.ts"

export const DeletePost = ({ id }: { readonly id: string }): ReactNode => {
  const { deletePost: title, deletePostHint: hint } = moderationOf(useWords())
  return <ActionButton action={{ title, hint, method: "DELETE", path: `posts/${id}`, isDangerous: true }} />
}

export const ModeratedPost = (
  { children, post }: { readonly post: Post; readonly children?: ReactNode }
): ReactNode => (
  <article className="post">
    <Avatar account={post.account} />
    <div className="post-body">
      <Byline post={post} />
      <Content post={post} isMain={false} />
      {children}
    </div>
  </article>
)

export const PostsOfAccount = ({ id, role }: { readonly id: string; readonly role: Roles.Role }): ReactNode => {
  const words = useWords()
  const mayDelete = Roles.mayActOn(useOwnRole(), role)
  const query = useInfiniteQuery({ ...listQuery(useAdmin(), `accounts/${id}/posts`, {}), staleTime: 0 })
  return (
    <Paged query={query} empty={null}>
      {(posts) => (
        <section>
          <h2 className="section-title">{words.posts}</h2>
          {posts.map((post) => (
            <ModeratedPost key={post.id} post={post}>
              {mayDelete && (
                <p className="form-actions moderated-actions">
                  <DeletePost id={post.id} />
                </p>
              )}
            </ModeratedPost>
          ))}
        </section>
      )}
    </Paged>
  )
}
