/** The part of the staff's page about an account that lifts its sanctions, lists them, and sets its role. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAdmin } from "../../api/Admin.ts"
import type { Entity } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { itemsOf } from "../../api/Pages.ts"
import { useMe } from "../../auth/Accounts.ts"
import { roleOf } from "../../auth/Roles.ts"
import { navigate } from "../../navigation/History.ts"
import { ListEnd } from "../../parts/LongList.tsx"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import { ActionButton } from "../Actions.tsx"
import { Decision } from "./Appeals.tsx"
import { actOn, adminAccountQuery, sanctionsQuery } from "./Queries.ts"
import { RenameForm } from "./RenameForm.tsx"
import { RoleForm } from "./RoleForm.tsx"
import { SanctionCard } from "./SanctionCard.tsx"
import { useOwnRole } from "./useOwnRole.ts"

const lifts = [
  ["sensitized", "unsensitive"],
  ["silenced", "unsilence"],
  ["disabled", "enable"],
  ["suspended", "unsuspend"]
] as const

const Actions = ({ account }: { readonly account: Entity<"AdminAccount"> }): ReactNode => {
  const texts = useTexts("sanctions", sanctions)
  const api = useApi()
  const own = useOwnRole()
  const { id, suspended } = account
  const role = roleOf(account.role)
  const isOwn = useMe()?.id === id
  const verbs = lifts.flatMap(([state, verb]) => account[state] && !isOwn && Roles.mayLift(own, role) ? [verb] : [])
  const deletion = {
    name: `accounts/${id}/remove`,
    title: texts.deleteAccount,
    hint: texts.deleteAccountHint,
    isDangerous: true,
    send: (reason: string) => actOn(api, id, "remove", reason),
    onDone: () => navigate("/admin/log")
  }
  return (
    <>
      {verbs.length > 0 && (
        <p className="setting form-actions">
          {verbs.map((verb) => (
            <ActionButton
              key={verb}
              action={{
                name: `accounts/${id}/${verb}`,
                title: texts.lift[verb],
                send: (reason) => actOn(api, id, verb, reason)
              }}
            />
          ))}
          {suspended && Roles.isAtLeast(own, "admin") && Roles.maySanction(own, role) && (
            <ActionButton action={deletion} />
          )}
        </p>
      )}
      {Roles.mayAppoint(own, isOwn ? "self" : role, "none") && (
        <section className="setting">
          <RoleForm account={{ id, role }} />
        </section>
      )}
      {Roles.isAtLeast(own, "admin") && Roles.mayActOn(own, role) && !account.account.group && (
        <section className="setting">
          <RenameForm id={id} />
        </section>
      )}
    </>
  )
}

/** What the staff can do to an account besides a new sanction. */
export const AccountActions = ({ id }: { readonly id: string }): ReactNode => {
  const { data: account } = useQuery(adminAccountQuery(useApi(), id))
  return account !== undefined && <Actions account={account} />
}

export const AccountSanctions = ({ id }: { readonly id: string }): ReactNode => {
  const texts = useTexts("sanctions", sanctions)
  const query = useInfiniteQuery(sanctionsQuery(useAdmin(), id))
  const items = query.data === undefined ? [] : itemsOf(query.data)
  return items.length > 0 && (
    <section>
      <h2 className="section-title">{texts.sanctions}</h2>
      {items.map((sanction) => (
        <SanctionCard key={sanction.id} sanction={sanction}>
          <Decision sanction={sanction} />
        </SanctionCard>
      ))}
      {query.hasNextPage && <ListEnd query={query} />}
    </section>
  )
}
