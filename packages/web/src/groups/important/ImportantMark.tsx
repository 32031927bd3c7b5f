/** Marks an important post outside its group's page, and lets a member acknowledge it there. */
import type { ReactNode } from "react"
import { Icon } from "../../parts/Icon.tsx"
import { useGroupTexts } from "../Texts.ts"
import { GotIt } from "./GotIt.tsx"
import { useImportant } from "./Queries.ts"

export default function ImportantMark({ group, post }: { readonly group: string; readonly post: string }): ReactNode {
  const texts = useGroupTexts().important
  const found = useImportant(group, true).find((one) => one.post.id === post)
  return found && (
    <>
      <p className="post-reason important-mark">
        <Icon name="megaphone" />
        {texts.title}
      </p>
      {!found.isAcknowledged && <GotIt group={group} post={post} />}
    </>
  )
}
