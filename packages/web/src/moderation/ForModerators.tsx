/** Shows a page only to people whose role allows it. The server checks each request, too. */
import type { ReactNode } from "react"
import { isAdmin, isModerator } from "../auth/Roles.ts"
import { WithSecondFactor } from "../logIn/WithSecondFactor.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { Empty } from "../parts/States.tsx"
import { type OwnAccount, useOwnAccount } from "../settings/useOwnAccount.ts"
import { useWords } from "../words/Words.ts"

interface Props {
  readonly children: ReactNode
}

interface OnlyProps extends Props {
  readonly may: (own: OwnAccount) => boolean
  readonly refusal: string
}

const Only = ({ children, may, refusal }: OnlyProps): ReactNode => {
  const words = useWords()
  return (
    <Loaded query={useOwnAccount()}>
      {(own) =>
        may(own) ? <WithSecondFactor>{children}</WithSecondFactor> : (
          <Empty title={refusal}>
            <a className="button" href="/">{words.toStart}</a>
          </Empty>
        )}
    </Loaded>
  )
}

export const ForModerators = ({ children }: Props): ReactNode => (
  <Only may={isModerator} refusal={useWords().moderation.notAllowed}>{children}</Only>
)

export const ForAdmins = ({ children }: Props): ReactNode => (
  <Only may={isAdmin} refusal={useWords().setup.adminsOnly}>{children}</Only>
)
