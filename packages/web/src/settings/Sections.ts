/** The sections of the personal settings. To add one, write its component and add it to `sections`. */
import { type ComponentType, lazy } from "react"
import { signUpTexts } from "../signUp/Texts.ts"
import { textsOf } from "../words/Areas.ts"
import { forYou } from "../words/en/forYou.ts"
import { mail } from "../words/en/mail.ts"
import { sanctions } from "../words/en/sanctions.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import type { Words } from "../words/Words.ts"
import { preferencesOf } from "./Texts.ts"

export interface Section {
  /** Its path is `/settings/NAME`. */
  readonly name: string
  readonly title: (words: Words) => string
  /** One line that says what is in it. */
  readonly hint: (words: Words) => string
  readonly Content: ComponentType
}

/** In the order of the list. Each section's code loads when it is first opened. */
export const sections: ReadonlyArray<Section> = [
  {
    name: "profile",
    title: (words) => preferencesOf(words).profile.title,
    hint: (words) => preferencesOf(words).profile.hint,
    Content: lazy(() => import("./sections/Profile.tsx"))
  },
  {
    name: "privacy",
    title: (words) => preferencesOf(words).privacy.title,
    hint: (words) => preferencesOf(words).privacy.hint,
    Content: lazy(() => import("./sections/Privacy.tsx"))
  },
  {
    name: "notifications",
    title: (words) => preferencesOf(words).notifications.title,
    hint: (words) => preferencesOf(words).notifications.short,
    Content: lazy(() => import("./sections/Notifications.tsx"))
  },
  {
    name: "email",
    title: (words) => textsOf(words, "mail", mail).title,
    hint: (words) => textsOf(words, "mail", mail).hint,
    Content: lazy(() => import("../mail/EmailSection.tsx"))
  },
  {
    name: "for-you",
    title: (words) => words.homeTabs.forYou,
    hint: (words) => textsOf(words, "forYou", forYou).hint,
    Content: lazy(() => import("./sections/ForYou.tsx"))
  },
  {
    name: "filters",
    title: (words) => preferencesOf(words).filters.title,
    hint: (words) => preferencesOf(words).filters.hint,
    Content: lazy(() => import("./sections/Filters.tsx"))
  },
  {
    name: "mutes",
    title: (words) => preferencesOf(words).mutes.title,
    hint: (words) => preferencesOf(words).mutes.hint,
    Content: lazy(() => import("./sections/Mutes.tsx"))
  },
  {
    name: "blocks",
    title: (words) => preferencesOf(words).blocks.title,
    hint: (words) => preferencesOf(words).blocks.hint,
    Content: lazy(() => import("./sections/Blocks.tsx"))
  },
  {
    name: "appearance",
    title: (words) => preferencesOf(words).appearance.title,
    hint: (words) => preferencesOf(words).appearance.hint,
    Content: lazy(() => import("./sections/Appearance.tsx"))
  },
  {
    name: "account",
    title: (words) => preferencesOf(words).account.title,
    hint: (words) => preferencesOf(words).account.hint,
    Content: lazy(() => import("./sections/Account.tsx"))
  },
  {
    name: "security",
    title: (words) => textsOf(words, "secondFactor", secondFactor).title,
    hint: (words) => textsOf(words, "secondFactor", secondFactor).hint,
    Content: lazy(() => import("../logIn/SecuritySection.tsx"))
  },
  {
    name: "sanctions",
    title: (words) => textsOf(words, "sanctions", sanctions).title,
    hint: (words) => textsOf(words, "sanctions", sanctions).hint,
    Content: lazy(() => import("../moderation/sanctions/OwnSanctions.tsx"))
  },
  {
    name: "invitations",
    title: (words) => signUpTexts(words).invitations.title,
    hint: (words) => signUpTexts(words).invitations.hint,
    Content: lazy(() => import("../signUp/InvitationsSection.tsx"))
  }
]
