/** The account itself: password, address, log-ins, data and deletion. */
import type { ReactNode } from "react"
import { Email } from "../../signUp/Email.tsx"
import "../../styles/account.css"
import { Import } from "../../transfer/Import.tsx"
import { useTransferTexts } from "../../transfer/Texts.ts"
import { DeleteAccount } from "../account/DeleteAccount.tsx"
import { Download } from "../account/Download.tsx"
import { Logins } from "../account/Logins.tsx"
import { Password } from "../account/Password.tsx"

export default function AccountSection(): ReactNode {
  const transfer = useTransferTexts()
  return (
    <>
      <Password />
      <Email />
      <Logins />
      <Download />
      <section className="setting">
        <h2>{transfer.title}</h2>
        <Import />
      </section>
      <DeleteAccount />
    </>
  )
}
