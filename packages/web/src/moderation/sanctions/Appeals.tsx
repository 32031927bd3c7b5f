/** The appeals that wait for the staff's decision. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { EmptyQueue } from "../../admin/EmptyQueue.tsx"
import { polled } from "../../admin/Waiting.ts"
import { useAdmin } from "../../api/Admin.ts"
import { useMe } from "../../auth/Accounts.ts"
import { roleOf } from "../../auth/Roles.ts"
import { Avatar } from "../../parts/Avatar.tsx"
import { PagedList } from "../../parts/LongList.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { ActionButton } from "../Actions.tsx"
import { appealsQuery, type Sanction } from "./Queries.ts"
import { SanctionCard } from "./SanctionCard.tsx"
import { useOwnRole } from "./useOwnRole.ts"

/** The buttons for a pending appeal. */
export const Decision = (
  { sanction: { action, appeal, id, targetAccount } }: { readonly sanction: Sanction }
): ReactNode => {
  const texts = useTexts("sanctions", sanctions)
  const hint = action === "delete_statuses" ? texts.postStaysDeleted : texts.approveHint
  const isOwn = useMe()?.id === targetAccount.id
  return Roles.mayLift(useOwnRole(), roleOf(targetAccount.roles[0])) && !isOwn && appeal?.state === "pending" && (
    <p className="form-actions">
      <ActionButton action={{ title: texts.approve, hint, path: `appeals/${id}/approve` }} />
      <ActionButton action={{ title: texts.reject, path: `appeals/${id}/reject`, isDangerous: true }} />
    </p>
  )
}

export default function Appeals(): ReactNode {
  const texts = useTexts("sanctions", sanctions)
  const query = useInfiniteQuery({ ...appealsQuery(useAdmin()), ...polled })
  return (
    <PagedList query={query} empty={<EmptyQueue title={texts.noAppeals} />}>
      {(sanction) => (
        <SanctionCard
          key={sanction.id}
          sanction={sanction}
          header={
            <a className="table-person" href={`/admin/people/${sanction.targetAccount.id}`}>
              <Avatar account={sanction.targetAccount} size={36} />
              <bdi className="name">{nameOf(sanction.targetAccount)}</bdi>
              <span className="handle">@{sanction.targetAccount.acct}</span>
            </a>
          }
        >
          <Decision sanction={sanction} />
        </SanctionCard>
      )}
    </PagedList>
  )
}
