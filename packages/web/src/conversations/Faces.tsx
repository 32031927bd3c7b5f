import type { ReactNode } from "react"
import type { Account } from "../api/Api.ts"
import { Avatar } from "../parts/Avatar.tsx"

/** The picture of a chat: one person, or two of a group. */
export const Faces = ({ people }: { readonly people: ReadonlyArray<Account> }): ReactNode => (
  <span className={people.length > 1 ? "conversation-faces" : undefined}>
    {people.slice(0, 2).map((account) => (
      <Avatar key={account.id} account={account} size={people.length > 1 ? 32 : 44} />
    ))}
  </span>
)
