/** Says in the list of drafts what the composer would say about who will see one. */
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../../api/ApiContext.ts"
import { isMissing } from "../../api/Errors.ts"
import { isId } from "../../api/Ids.ts"
import { AudienceNote, useAudience } from "../../groups/Audience.tsx"
import { useQuoteVisibility } from "../../quotes/DraftQuote.tsx"
import { parentQuery, useHasSettings } from "../Queries.ts"
import { useDefaults, withDefaults } from "./Defaults.ts"
import type { Draft } from "./Draft.ts"

interface DraftAudienceProps {
  readonly draft: Draft
  /** What the draft is for, as in `StoredDrafts.ts`. */
  readonly target?: string
}

export const DraftAudience = ({ draft, target }: DraftAudienceProps): ReactNode => {
  const query = new URLSearchParams(target)
  const reply = query.get("reply") ?? ""
  const parent = useQuery({ ...parentQuery(useApi(), useQueryClient(), reply), enabled: isId(reply) })
  const whole = withDefaults(draft, useDefaults(parent.data), isMissing(parent.error))
  // No text moves an edit or a chat's message into a group.
  const audience = useAudience(
    whole,
    parent.data,
    ["edit", "chat", "to"].some((name) => query.has(name)) ? draft : undefined
  )
  const { visibility } = useQuoteVisibility(audience.draft)
  return useHasSettings() && !parent.isLoading && <AudienceNote audience={audience} visibility={visibility!} />
}
