/**
 * The settings: a list of sections, and the frame around each of them. To add a section, write its component in a file
 * of this folder, and add it to `sections`.
 */
import { type ComponentType, lazy, type ReactNode, Suspense } from "react"
import "../styles/forms.css"
import "../styles/settings.css"
import { useMe } from "../auth/Accounts.ts"
import { isOwner } from "../auth/Roles.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import { Icon } from "../parts/Icon.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Loading } from "../parts/States.tsx"
import { isServer } from "../Platform.ts"
import { logInPath } from "../posts/Addresses.ts"
import type { PageProps } from "../Routes.ts"
import { useWords, type Words } from "../words/Words.ts"
import { useOwnAccount } from "./useOwnAccount.ts"

interface Section {
  /** Its path is `/settings/NAME`. */
  readonly name: string
  readonly title: (words: Words) => string
  /** One line that says what is in it. */
  readonly hint: (words: Words) => string
  readonly Content: ComponentType
  readonly isForOwners?: boolean
}

/** In the order of the list. Each section's code loads when it is first opened. */
const sections: ReadonlyArray<Section> = [
  {
    name: "profile",
    title: (words) => words.preferences.profile.title,
    hint: (words) => words.preferences.profile.hint,
    Content: lazy(() => import("./sections/Profile.tsx"))
  },
  {
    name: "privacy",
    title: (words) => words.preferences.privacy.title,
    hint: (words) => words.preferences.privacy.hint,
    Content: lazy(() => import("./sections/Privacy.tsx"))
  },
  {
    name: "notifications",
    title: (words) => words.preferences.notifications.title,
    hint: (words) => words.preferences.notifications.short,
    Content: lazy(() => import("./sections/Notifications.tsx"))
  },
  {
    name: "filters",
    title: (words) => words.preferences.filters.title,
    hint: (words) => words.preferences.filters.hint,
    Content: lazy(() => import("./sections/Filters.tsx"))
  },
  {
    name: "mutes",
    title: (words) => words.preferences.mutes.title,
    hint: (words) => words.preferences.mutes.hint,
    Content: lazy(() => import("./sections/Mutes.tsx"))
  },
  {
    name: "blocks",
    title: (words) => words.preferences.blocks.title,
    hint: (words) => words.preferences.blocks.hint,
    Content: lazy(() => import("./sections/Blocks.tsx"))
  },
  {
    name: "appearance",
    title: (words) => words.preferences.appearance.title,
    hint: (words) => words.preferences.appearance.hint,
    Content: lazy(() => import("./sections/Appearance.tsx"))
  },
  {
    name: "account",
    title: (words) => words.account.title,
    hint: (words) => words.account.hint,
    Content: lazy(() => import("./sections/Account.tsx"))
  },
  {
    name: "server",
    title: (words) => words.setup.server.title,
    hint: (words) => words.setup.server.hint,
    Content: lazy(() => import("./sections/Server.tsx")),
    isForOwners: true
  }
]

const List = (): ReactNode => {
  const words = useWords()
  const { data: own } = useOwnAccount()
  const shown = sections.filter(({ isForOwners = false }) => !isForOwners || isOwner(own))
  return (
    <>
      <PageHeader title={words.settings} />
      <ul className="settings-list">
        {shown.map(({ hint, name, title }) => (
          <li key={name}>
            <a href={`/settings/${name}`}>
              <span>
                <strong>{title(words)}</strong>
                <span className="quiet">{hint(words)}</span>
              </span>
              <Icon name="caretRight" />
            </a>
          </li>
        ))}
      </ul>
    </>
  )
}

export default function SettingsPage({ params }: PageProps): ReactNode {
  const words = useWords()
  const me = useMe()
  const name = params["section"]
  const section = sections.find((one) => one.name === name)
  if (isServer) return <Loading />
  if (name !== undefined && section === undefined) return <Missing />
  const title = section?.title(words) ?? words.settings
  if (me === undefined) {
    return (
      <>
        <PageHeader title={title} />
        <Empty title={words.notSignedIn}>
          <a className="button" href={logInPath(name === undefined ? "/settings" : `/settings/${name}`)}>
            {words.logIn}
          </a>
        </Empty>
      </>
    )
  }
  if (section === undefined) return <List />
  return (
    <>
      <PageHeader title={title} hasBack />
      <Suspense fallback={<Loading />}>
        <section.Content />
      </Suspense>
    </>
  )
}
