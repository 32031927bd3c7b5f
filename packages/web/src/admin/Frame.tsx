/** The frame around each page of the administration area. It shows a page only to those whose role allows it. */
import "../styles/forms.css"
import "../styles/settings.css"
import "../styles/moderation.css"
import "../styles/admin.css"
import { type ReactNode, Suspense } from "react"
import { isModerator } from "../auth/Roles.ts"
import { WithSecondFactor } from "../logIn/WithSecondFactor.tsx"
import { moderationOf } from "../moderation/Texts.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Loading } from "../parts/States.tsx"
import { useOwnAccount } from "../settings/useOwnAccount.ts"
import { useWords } from "../words/Words.ts"
import { Navigation } from "./Navigation.tsx"
import { sections } from "./Sections.ts"

interface FrameProps {
  /** The name of the section that the page belongs to. The overview has none. */
  readonly section?: string
  readonly title: string
  readonly hint?: string
  /** Whether the page is about one item of its section. */
  readonly isDetail?: boolean
  readonly children: ReactNode
}

export const Frame = ({ children, hint, isDetail = false, section, title }: FrameProps): ReactNode => {
  const words = useWords()
  const query = useOwnAccount()
  const may = sections.find(({ name }) => name === section)?.may ?? isModerator
  const kind = section === undefined ? "overview" : isDetail ? "detail" : "section"
  const staff = isModerator(query.data) ? query.data : undefined
  // The content comes first, so that the keyboard reaches it without passing all sections.
  return (
    <div className={query.data !== undefined && staff === undefined ? undefined : "admin"} data-kind={kind}>
      <div className="admin-page">
        <PageHeader title={title} hasBack={section !== undefined} />
        <Loaded query={query}>
          {(own) =>
            may(own)
              ? (
                <WithSecondFactor>
                  {hint !== undefined && <p className="admin-lead">{hint}</p>}
                  <Suspense fallback={<Loading />}>{children}</Suspense>
                </WithSecondFactor>
              )
              : (
                <Empty title={staff === undefined ? moderationOf(words).notAllowed : words.setup.notForRole}>
                  <a className="button" href="/">{words.toStart}</a>
                </Empty>
              )}
        </Loaded>
      </div>
      {staff !== undefined && <Navigation own={staff} current={section} />}
    </div>
  )
}
