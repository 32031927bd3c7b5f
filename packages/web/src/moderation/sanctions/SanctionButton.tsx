/** Opens the form for a sanction, for those whose role allows it. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { ReactNode } from "react"
import type { Account } from "../../api/Api.ts"
import { roleOf } from "../../auth/Roles.ts"
import { openDialog } from "../../parts/Dialogs.tsx"
import { useTexts } from "../../words/Areas.ts"
import { sanctions } from "../../words/en/sanctions.ts"
import SanctionDialog, { type Grounds } from "./SanctionDialog.tsx"
import { useOwnRole } from "./useOwnRole.ts"

interface SanctionButtonProps {
  readonly account: Account
  readonly report?: Grounds
}

export const SanctionButton = ({ account, report = {} }: SanctionButtonProps): ReactNode => {
  const texts = useTexts("sanctions", sanctions)
  const open = (): void =>
    openDialog(
      texts.sanctionOf(`@${account.acct}`),
      (close) => <SanctionDialog account={account} grounds={report} onClose={close} />
    )
  return Roles.maySanction(useOwnRole(), roleOf(account.roles[0])) && (
    <button type="button" className="button button-danger" onClick={open}>{texts.sanction}</button>
  )
}
