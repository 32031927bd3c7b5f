/** The sections of the administration area. To add one, write its component and add it to `sections`. */
import { type ComponentType, lazy } from "react"
import { isAdmin, isModerator, isOwner } from "../auth/Roles.ts"
import { serverOf } from "../instance/ServerTexts.ts"
import { moderationOf } from "../moderation/Texts.ts"
import { operationsOf } from "../operations/Texts.ts"
import type { OwnAccount } from "../settings/useOwnAccount.ts"
import { signUpTexts } from "../signUp/Texts.ts"
import { textsOf } from "../words/Areas.ts"
import { admin } from "../words/en/admin.ts"
import { community } from "../words/en/community.ts"
import { formatting } from "../words/en/community/formatting.ts"
import { groups as groupTexts } from "../words/en/community/groups.ts"
import { forYou } from "../words/en/forYou.ts"
import { insights } from "../words/en/insights.ts"
import { mail } from "../words/en/mail.ts"
import { sanctions } from "../words/en/sanctions.ts"
import { secondFactor } from "../words/en/secondFactor.ts"
import type { Words } from "../words/Words.ts"

export const groups = ["moderation", "members", "community", "server"] as const

export interface Section {
  /** Its path is `/admin/NAME`. */
  readonly name: string
  readonly group: (typeof groups)[number]
  /** Whether a person's role allows it. The server checks each request, too. */
  readonly may: (own: OwnAccount | undefined) => boolean
  /** The hint is one line that says what is in it. */
  readonly texts: (words: Words) => { readonly title: string; readonly hint: string }
  /** Texts on the page that find it too, where the hint cannot name all that it has. */
  readonly contents?: (words: Words) => ReadonlyArray<string>
  readonly Content: ComponentType<{ readonly query: URLSearchParams }>
}

const hintsOf = (words: Words) => textsOf(words, "admin", admin).hints

const pair = (title: string, hint: string) => ({ title, hint })

/** In the order of the navigation. Each section's code loads when it is first opened. */
export const sections: ReadonlyArray<Section> = [
  {
    name: "reports",
    group: "moderation",
    may: isModerator,
    texts: (words) => pair(moderationOf(words).show.open, hintsOf(words).reports),
    Content: lazy(() => import("../moderation/reports/ReportQueue.tsx"))
  },
  {
    name: "held",
    group: "moderation",
    may: isModerator,
    texts: (words) => textsOf(words, "admin", admin).held,
    Content: lazy(() => import("../moderation/held/HeldPostsSection.tsx"))
  },
  {
    name: "appeals",
    group: "moderation",
    may: isModerator,
    texts: (words) => pair(textsOf(words, "sanctions", sanctions).appealsTab, hintsOf(words).appeals),
    Content: lazy(() => import("../moderation/sanctions/Appeals.tsx"))
  },
  {
    name: "batches",
    group: "moderation",
    may: isModerator,
    texts: (words) => textsOf(words, "admin", admin).batches,
    Content: lazy(() => import("../moderation/batches/BatchesSection.tsx"))
  },
  {
    name: "trends",
    group: "moderation",
    may: isModerator,
    texts: (words) =>
      pair(textsOf(words, "insights", insights).trends, textsOf(words, "insights", insights).trendsHint),
    Content: lazy(() => import("../insights/TrendsSection.tsx"))
  },
  {
    name: "keywords",
    group: "moderation",
    may: isModerator,
    texts: (words) => pair(moderationOf(words).keywords, moderationOf(words).keywordsHint),
    Content: lazy(() => import("../moderation/reports/KeywordSection.tsx"))
  },
  {
    name: "log",
    group: "moderation",
    may: isModerator,
    texts: (words) => pair(moderationOf(words).show.log, hintsOf(words).log),
    Content: lazy(() => import("../moderation/LogSection.tsx"))
  },
  {
    name: "people",
    group: "members",
    may: isModerator,
    texts: (words) => pair(moderationOf(words).show.people, hintsOf(words).people),
    Content: lazy(() => import("../moderation/PeopleSection.tsx"))
  },
  {
    name: "applications",
    group: "members",
    may: isModerator,
    texts: (words) => signUpTexts(words).applications,
    Content: lazy(() => import("../signUp/ApplicationsSection.tsx"))
  },
  {
    name: "invitations",
    group: "members",
    may: isModerator,
    texts: (words) => signUpTexts(words).invitations,
    Content: lazy(() => import("../signUp/InvitationsSection.tsx"))
  },
  {
    name: "invite-list",
    group: "members",
    may: isAdmin,
    texts: (words) => signUpTexts(words).list,
    Content: lazy(() => import("../signUp/list/InviteListSection.tsx"))
  },
  {
    name: "new-members",
    group: "members",
    may: isOwner,
    texts: (words) => textsOf(words, "admin", admin).suggested,
    Content: lazy(() => import("../welcome/NewMembersSection.tsx"))
  },
  {
    name: "roles",
    group: "members",
    may: isAdmin,
    texts: (words) =>
      pair(textsOf(words, "sanctions", sanctions).staff, textsOf(words, "sanctions", sanctions).staffHint),
    Content: lazy(() => import("../moderation/sanctions/StaffSection.tsx"))
  },
  {
    name: "sign-up-blocks",
    group: "members",
    may: isAdmin,
    texts: (words) => signUpTexts(words).blocks,
    Content: lazy(() => import("../signUp/BlocksSection.tsx"))
  },
  {
    name: "groups",
    group: "community",
    may: isModerator,
    texts: (words) => pair(words.group.title, textsOf(words, "groups", groupTexts).staffHint),
    Content: lazy(() => import("../groups/manage/GroupsSection.tsx"))
  },
  {
    name: "announcements",
    group: "community",
    may: isAdmin,
    texts: (words) => textsOf(words, "community", community).announcements,
    Content: lazy(() => import("../community/admin/AnnouncementsSection.tsx"))
  },
  {
    name: "rules",
    group: "community",
    may: isAdmin,
    texts: (words) => textsOf(words, "community", community).rules,
    Content: lazy(() => import("../community/admin/RulesSection.tsx"))
  },
  {
    name: "emoji",
    group: "community",
    may: isAdmin,
    texts: (words) => textsOf(words, "community", community).emoji,
    Content: lazy(() => import("../community/admin/EmojiSection.tsx"))
  },
  {
    name: "documents",
    group: "community",
    may: isAdmin,
    texts: (words) => textsOf(words, "community", community).documents,
    Content: lazy(() => import("../community/admin/DocumentsSection.tsx"))
  },
  {
    name: "look",
    group: "community",
    may: isOwner,
    texts: (words) => textsOf(words, "community", community).look,
    Content: lazy(() => import("../community/admin/LookSection.tsx"))
  },
  {
    name: "server",
    group: "server",
    may: isOwner,
    texts: (words) => serverOf(words),
    contents: (words) =>
      [serverOf(words), textsOf(words, "formatting", formatting).owner, textsOf(words, "admin", admin).files]
        .flatMap((texts) => Object.values(texts).filter((text) => typeof text === "string")),
    Content: lazy(() => import("../settings/sections/Server.tsx"))
  },
  {
    name: "sign-up",
    group: "server",
    may: isOwner,
    texts: (words) => signUpTexts(words).mode,
    Content: lazy(() => import("../signUp/ModeSection.tsx"))
  },
  {
    name: "email",
    group: "server",
    may: isOwner,
    texts: (words) => pair(textsOf(words, "mail", mail).title, textsOf(words, "mail", mail).owner.hint),
    Content: lazy(() => import("../mail/MailOptionsSection.tsx"))
  },
  {
    name: "log-in",
    group: "server",
    may: isOwner,
    texts: (words) =>
      pair(textsOf(words, "secondFactor", secondFactor).logIn, textsOf(words, "secondFactor", secondFactor).logInHint),
    Content: lazy(() => import("../logIn/LogInSection.tsx"))
  },
  {
    name: "apps",
    group: "server",
    may: isOwner,
    texts: (words) => textsOf(words, "admin", admin).apps,
    Content: lazy(() => import("../apps/AppsSection.tsx"))
  },
  {
    name: "webhooks",
    group: "server",
    may: isOwner,
    texts: (words) => textsOf(words, "admin", admin).webhooks,
    Content: lazy(() => import("../webhooks/WebhooksSection.tsx"))
  },
  {
    name: "analytics",
    group: "server",
    may: isAdmin,
    texts: (words) =>
      pair(textsOf(words, "insights", insights).charts, textsOf(words, "insights", insights).chartsHint),
    Content: lazy(() => import("../insights/ChartsSection.tsx"))
  },
  {
    name: "for-you",
    group: "server",
    may: isAdmin,
    texts: (words) => pair(words.homeTabs.forYou, textsOf(words, "forYou", forYou).tuning.hint),
    Content: lazy(() => import("../forYou/TuningSection.tsx"))
  },
  {
    name: "storage",
    group: "server",
    may: isAdmin,
    texts: (words) => textsOf(words, "admin", admin).storage,
    Content: lazy(() => import("../operations/StorageSection.tsx"))
  },
  {
    name: "status",
    group: "server",
    may: isAdmin,
    texts: (words) => pair(operationsOf(words).title, hintsOf(words).status),
    Content: lazy(() => import("../operations/StatusSection.tsx"))
  },
  {
    name: "cluster",
    group: "server",
    may: isAdmin,
    texts: (words) => textsOf(words, "admin", admin).cluster,
    Content: lazy(() => import("../cluster/ClusterSection.tsx"))
  }
]
