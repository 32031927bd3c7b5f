/**
 * The person's own picture in the main menu. It opens a menu with their pages, their other accounts, and the way out.
 */
import { lazy, type ReactNode } from "react"
import { Avatar } from "../parts/Avatar.tsx"
import { MenuButton } from "../parts/MenuButton.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useWords } from "../words/Words.ts"
import type { SignedIn } from "./Accounts.ts"

const OwnMenu = lazy(() => import("./OwnMenu.tsx"))

export const AccountButton = ({ me }: { readonly me: SignedIn }): ReactNode => {
  const words = useWords()
  return (
    <MenuButton
      className="menu-me"
      label={words.relations.you(nameOf(me))}
      renderMenu={(frame) => <OwnMenu {...frame} />}
    >
      <Avatar account={me} size={32} />
      <bdi>{nameOf(me)}</bdi>
    </MenuButton>
  )
}
